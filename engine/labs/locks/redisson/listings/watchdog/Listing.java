import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.redisson.api.*;

public record Listing(
    RedissonClient redisson, String name, Long limit, long leaseTime, boolean reenters, boolean forgets,
    BooleanSupplier job, Consumer<Long[]> resource) {
  boolean work() { return job.getAsBoolean(); }
  void write(Long... token) { resource.accept(token); }

  public void run() throws InterruptedException {
    //@ [show]
    RLock lock = redisson.getLock(name);
    if (limit == null) lock.lock(); //@ acquire undo back-off subscribe wait unsubscribe !redisson-replicas
    else if (!lock.tryLock(limit, MILLISECONDS)) return;
    // the watchdog renews it, every third of lockWatchdogTimeout //@ beat-sleep beat
    try {
      if (reenters) lock.lock(); //@ reenter !redisson-reentry
      while (work()) { //@ work
        write(); //@ check write !redisson-untold
      }
      if (reenters && !forgets) lock.unlock();
    } finally {
      lock.unlock(); //@ release release-again tidy !redisson-script
    }
    //@ [hide]
  }
}
