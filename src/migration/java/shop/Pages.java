package shop;

import jakarta.servlet.http.HttpSession;
import java.util.Map;
import java.util.UUID;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.SessionRepository;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Offers each use of Redis as a request. */
@RestController
@EnableCaching
class Pages {
  private final StringRedisTemplate redis;
  private final SessionRepository<?> sessions;
  private final Orders orders;
  private final Listeners listeners;

  Pages(
      StringRedisTemplate redis,
      SessionRepository<?> sessions,
      Orders orders,
      Listeners listeners) {
    this.redis = redis;
    this.sessions = sessions;
    this.orders = orders;
    this.listeners = listeners;
  }

  @GetMapping("/setup")
  public String setup() {
    return redis.getConnectionFactory().getClass().getSimpleName()
        + " "
        + sessions.getClass().getSimpleName();
  }

  @GetMapping("/write")
  public String write() {
    return "" + redis.opsForValue().increment("writes");
  }

  @GetMapping("/visit")
  public String visit(HttpSession session, String user) {
    int visits = session.getAttribute("visits") instanceof Integer before ? before + 1 : 1;
    session.setAttribute("visits", visits);
    session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, user);
    return "" + visits;
  }

  @GetMapping("/sessions")
  public String sessions(String user) {
    return "" + ((FindByIndexNameSessionRepository<?>) sessions).findByPrincipalName(user).size();
  }

  @GetMapping("/logout")
  public String logout(HttpSession session) {
    session.invalidate();
    return session.getId();
  }

  @GetMapping("/offer")
  @Cacheable("offers")
  public String offer(String user) {
    return UUID.randomUUID().toString();
  }

  @GetMapping("/cached")
  public String cached(String user) {
    return "" + redis.hasKey("offers::" + user);
  }

  @GetMapping("/order")
  public String order(String user) {
    return orders.save(new Order(UUID.randomUUID().toString(), user)).toString();
  }

  @GetMapping("/orders")
  public String orders(String user) {
    return orders.findByUser(user).toString();
  }

  @GetMapping("/publish")
  public void publish(String user) {
    redis.convertAndSend("news", user);
  }

  @GetMapping("/append")
  public void append(String user) {
    redis.opsForStream().add("jobs", Map.of("text", user));
  }

  @GetMapping("/received")
  public String received() {
    return String.join("\n", listeners.received);
  }
}
