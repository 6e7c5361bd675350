import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import java.util.concurrent.ScheduledExecutorService;

/** etcd's Lock service: the mutex runs inside a server. */
abstract class Listing {
  // What the application brings.
  KV kv;
  Lease leases;
  Lock locks;
  ScheduledExecutorService timer;
  String name;
  long ttl; // seconds
  long period; // ms
  long limit; // the nanoTime() that ends the wait for the lock
  Iterable<String> job;
  Resource resource;
  interface Resource { void write(String item, long... token); }

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    long lease = leases.grant(ttl).get().getID(); //@ grant
    timer.scheduleAtFixedRate(() -> heartbeat(lease), 0, period, MILLISECONDS);
    try {
      var key = locks.lock(b(name), lease).get(timeLeft(), NANOSECONDS).getKey(); //@ lock
      var own = kv.get(key).get().getKvs(); //@ read-token
      long token = own.isEmpty() ? 0 : own.get(0).getCreateRevision();
      for (var item : job) { // the lock is mine //@ work
        // nothing is checked: it keeps no deadline //@ check
        resource.write(item, token); //@ write
      }
      locks.unlock(key).get(); //@ unlock
    } finally { // the limit is over in lock: only this
      timer.shutdown();
      leases.revoke(lease).get(); //@ close
    }
    //@ [hide]
  }

  //@ [show]
  void heartbeat(long lease) {
    leases.keepAliveOnce(lease).whenComplete((r, error) -> { //@ beat
      if (isLeaseGone(error)) timer.shutdown();
    });
    // the next after the period //@ beat-sleep
  }
  //@ [hide]

  static ByteSequence b(String text) { return ByteSequence.from(text, UTF_8); }

  long timeLeft() { return limit - System.nanoTime(); }

  static boolean isLeaseGone(Throwable error) {
    if (error instanceof EtcdException e && e.getErrorCode() == ErrorCode.NOT_FOUND) return true;
    return error != null && isLeaseGone(error.getCause());
  }
}
