import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.List;

/** Somebody at a terminal, who asks one thing after another. */
abstract class Listing {
  // What the application brings.
  List<Order> orders;
  abstract String ask(String request);
  record Order(Duration at, String request) {}

  void run() throws Exception {
    //@ [show]
    long start = System.nanoTime();
    for (var order : orders) {
      NANOSECONDS.sleep(start + order.at().toNanos() - System.nanoTime()); //@ wait
      System.out.println(ask(order.request())); //@ ask
    }
    //@ [hide]
  }
}
