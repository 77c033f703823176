package io.github.jedisfailover.bench;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** Condenses the cells of one setting into the figures that the manual states. */
record CellSummary(List<Cell> cells, int mostThreads, int smallBytes) {

  static void print(List<Cell> all, String setting) {
    List<Cell> own = all.stream().filter(cell -> cell.client().endsWith(" " + setting)).toList();
    System.out.printf("%nSummary for %s%n", setting);
    new CellSummary(
            own,
            own.stream().mapToInt(Cell::threads).max().orElse(0),
            own.stream().mapToInt(Cell::bytes).min().orElse(0))
        .print();
  }

  private void print() {
    Predicate<Cell> busy = cell -> cell.threads() == mostThreads && mostThreads != Cell.PACED;
    Predicate<Cell> small = cell -> cell.bytes() == smallBytes;
    Predicate<Cell> paced = cell -> cell.threads() == Cell.PACED;
    Predicate<Cell> write = cell -> cell.workload() == Workload.WRITE;
    line("Throughput with " + mostThreads + " threads", busy, Cell::ratio);
    line("The same with small values", busy.and(small), Cell::ratio);
    line("Small writes, relative to WAIT", busy.and(write).and(small), Cell::ratioToWait);
    line("Large writes, relative to WAIT", busy.and(write).and(small.negate()), Cell::ratioToWait);
    line("Median latency of a write", paced.and(write), Cell::ratio);
    line("Median latency of a read", paced.and(write.negate()), Cell::ratio);
  }

  private void line(String title, Predicate<Cell> filter, ToDoubleFunction<Cell> figure) {
    DoubleSummaryStatistics logs =
        cells.stream()
            .filter(filter)
            .mapToDouble(figure)
            .filter(Double::isFinite)
            .map(Math::log)
            .summaryStatistics();
    if (logs.getCount() > 0) {
      System.out.printf(
          Locale.ROOT,
          "%-32s geometric mean %.2f, from %.2f to %.2f%n",
          title,
          Math.exp(logs.getAverage()),
          Math.exp(logs.getMin()),
          Math.exp(logs.getMax()));
    }
  }
}
