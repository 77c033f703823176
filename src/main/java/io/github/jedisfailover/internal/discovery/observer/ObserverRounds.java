package io.github.jedisfailover.internal.discovery.observer;

import io.github.jedisfailover.config.FailoverConfig;
import io.github.jedisfailover.internal.base.runtime.Log;
import io.github.jedisfailover.internal.base.runtime.MonotonicClock;
import io.github.jedisfailover.internal.base.runtime.WarnPace;
import io.github.jedisfailover.internal.base.text.GroupName;
import io.github.jedisfailover.internal.discovery.Opinions;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterAnswer;
import io.github.jedisfailover.internal.discovery.observer.voter.VoterEvents;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;

/**
 * What an observer asks by itself, and how often: seldom and one voter at a time while all is well
 * and events are heard, all voters every other second when something is wrong. Run by one thread.
 */
final class ObserverRounds {
  private static final Log log = Log.of(ObserverRounds.class);
  private static final long ALERT_MILLIS = 10_000;
  private static final long CHECK_GAP_MILLIS = 100;

  private final FailoverConfig group;
  private final int voters;
  private final VoterPolls polls;
  private final List<VoterEvents> events;
  private final MasterVerification pursuit;
  private final ObserverBelief holding;
  private final Agenda agenda;
  private final MonotonicClock clock;
  private final WarnPace warnings = new WarnPace();
  private volatile long alertUntil;
  private volatile long lastCheck;
  private Opinions.Outlook lastOutlook = Opinions.Outlook.GOOD;

  ObserverRounds(
      FailoverConfig group,
      int voters,
      VoterPolls polls,
      List<VoterEvents> events,
      MasterVerification pursuit,
      Agenda agenda,
      MonotonicClock clock) {
    this.group = group;
    this.voters = voters;
    this.polls = polls;
    this.events = events;
    this.pursuit = pursuit;
    this.holding = pursuit.holding();
    this.agenda = agenda;
    this.clock = clock;
    this.alertUntil = clock.millis();
    this.lastCheck = clock.millis() - CHECK_GAP_MILLIS;
  }

  void run(Agenda.Task task) {
    switch (task) {
      case CHECK -> check();
      case ASK_ONE -> askOne();
      case ASK_ALL -> askAll();
    }
  }

  private void check() {
    lastCheck = clock.millis();
    pursuit.check();
  }

  /** Somebody had trouble with a node; a thousand such calls cost no more than one. */
  void hint(NodeAddress node) {
    long now = clock.millis();
    alertUntil = now + ALERT_MILLIS;
    if (holding.isVerified(node)) {
      agenda.check(Math.max(0, lastCheck + CHECK_GAP_MILLIS - now));
    }
    askAllAt(Pace.of(false, listening(), events.size(), true));
  }

  /** No event tells which process of the master may be used. */
  void awaitProcess() {
    askAllAt(Pace.URGENT);
  }

  private void askAllAt(Pace pace) {
    agenda.askAll(pace.fromMillis(), pace.toMillis());
  }

  private int listening() {
    return (int) events.stream().filter(VoterEvents::isListening).count();
  }

  /** Checks whether one voter knows anything new. */
  private void askOne() {
    VoterPolls.Word word = polls.askOne();
    polls.release();
    word.answer().flatMap(holding::news).ifPresent(pursuit::followAlone);
    Opinions.Outlook before = lastOutlook;
    lastOutlook = word.answer().map(VoterAnswer::outlook).orElse(before);
    // After a change, the earlier remarks of the other voters are outdated too.
    if (!lastOutlook.equals(before)
        || word.answer().filter(a -> !holding.agreesWith(a)).isPresent()) {
      askAllAt(Pace.TROUBLED);
    }
    if (word.answer()
        .filter(a -> !ObserverRule.of(a).avoided().equals(holding.avoided()))
        .isPresent()) {
      askAllAt(Pace.URGENT); // Reads may return wrong data meanwhile.
    }
    rest(true);
  }

  /**
   * @param answered whether any voter answered the last time
   */
  void rest(boolean answered) {
    Pace pace = Pace.of(isWell(), listening(), events.size(), answered);
    if (pace == Pace.CALM) {
      agenda.askOne(pace.fromMillis(), pace.toMillis());
    } else {
      askAllAt(pace);
    }
  }

  private boolean isWell() {
    return holding.isSettled() && clock.millis() >= alertUntil;
  }

  private void askAll() {
    List<VoterAnswer> answers = polls.askAll(this::lookEarly);
    answers.stream()
        .map(VoterAnswer::outlook)
        .filter(outlook -> !outlook.equals(Opinions.Outlook.GOOD))
        .findFirst()
        .ifPresent(outlook -> lastOutlook = outlook);
    Optional<ObserverBelief.Finding> found = pursuit.weigh(answers);
    found.ifPresent(f -> pursuit.follow(f, answers));
    if (!holding.isVerified()) {
      pursuit.followMost(answers);
    }
    if (found.isEmpty() && !holding.isForeseen()) {
      warnUnknown(answers);
    }
    if (answers.isEmpty()) {
      pursuit.lostAllVoters();
    }
    if (isWell()) {
      polls.release();
    }
    rest(!answers.isEmpty());
    if (answers.stream().anyMatch(a -> holding.news(a).isPresent())) {
      askAllAt(Pace.TROUBLED); // one voter knows better, or lies
    }
  }

  /** A voter that hangs must not delay what the others know: a majority at first, then any news. */
  private void lookEarly(List<VoterAnswer> answers) {
    if (holding.isVerified()) {
      holding.news(answers.get(answers.size() - 1)).ifPresent(pursuit::followAlone);
    } else if (answers.size() == ObserverRule.majority(voters)) {
      pursuit.weigh(answers).ifPresent(pursuit::follow);
    }
  }

  private void warnUnknown(List<VoterAnswer> answers) {
    if (warnings.due(clock.millis())) {
      String reasons = polls.reasons();
      log.warn(
          "[{}] cannot get the topology{}: {} of {} monitors report a master ({})",
          group.clientName(),
          GroupName.mention(group.clientName(), group.masterName(), " of '%s'"),
          answers.size(),
          voters,
          reasons.isEmpty()
              ? "they disagree, or their epoch is older than " + holding.configEpoch()
              : reasons);
    }
  }
}
