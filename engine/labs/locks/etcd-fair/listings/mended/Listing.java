import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.GetOption.SortOrder;
import io.etcd.jetcd.options.GetOption.SortTarget;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent.EventType;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;

/** etcd's fair lock, corrected. */
abstract class Listing {
  // What the application brings.
  KV kv;
  Lease leases;
  Watch watch;
  ScheduledExecutorService timer;
  String lock;
  String me;
  long ttl; // seconds
  long firstBeat; // ms
  long period; // ms
  long limit; // the nanoTime() that ends the wait for the lock
  Iterable<String> job;
  Resource resource;
  abstract void giveUp(); // clears up as the end of run does
  abstract void lost(); // stops the work, and clears up
  interface Resource { void write(String item, long... token); }

  volatile long deadline;

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    String key = lock + "/" + UUID.randomUUID(); //@ begin
    setDeadline(System.nanoTime(), ttl);
    long lease = leases.grant(ttl).get().getID(); //@ grant
    timer.scheduleAtFixedRate(() -> heartbeat(lease), firstBeat, period, MILLISECONDS); //@ beat-first
    long mine = kv.put(b(key), b(me), withLease(lease)) //@ put
        .get().getHeader().getRevision();
    for (;;) {
      var all = kv.get(b(lock + "/"), GetOption.builder().isPrefix(true) //@ read !prefix-with-slash !order-by-create
          .withSortField(SortTarget.CREATE).withSortOrder(SortOrder.ASCEND).build()).get();
      int place = placeOf(key, all);
      if (place < 0) { lost(); return; }
      if (place == 0) break;
      var before = all.getKvs().get(place - 1);
      var deletes = new Semaphore(0);
      var from = WatchOption.builder().withNoPut(true)
          .withRevision(all.getHeader().getRevision() + 1).build();
      var watcher = watch.watch(before.getKey(), from, onDelete(deletes)); //@ watch !watch-from-read
      boolean woken = deletes.tryAcquire(timeLeft(), NANOSECONDS); //@ await !only-delete
      if (!woken) { watcher.close(); giveUp(); return; } // the limit //@ unwatch-lost
      watcher.close(); // and look again //@ unwatch !read-again
    }
    for (var item : job) { // the lock is mine //@ work
      if (System.nanoTime() - deadline >= 0) { lost(); return; } //@ check !own-deadline
      resource.write(item, mine); //@ write
    }
    timer.shutdown(); //@ stop-heartbeat
    leases.revoke(lease).get(); //@ give-back !lease-revoked
    // lost(): stop the work, revoke; if I only waited: from the start //@ lost
    //@ [hide]
  }

  //@ [show]
  void heartbeat(long lease) {
    long sent = System.nanoTime();
    leases.keepAliveOnce(lease).whenComplete((r, error) -> { //@ beat !answer-read
      if (error == null) setDeadline(sent, r.getTTL());
      else if (isLeaseGone(error)) lost();
    });
    // the next after the period //@ beat-sleep
  }
  //@ [hide]

  static ByteSequence b(String text) { return ByteSequence.from(text, UTF_8); }

  static PutOption withLease(long lease) { return PutOption.builder().withLeaseId(lease).build(); }

  long timeLeft() { return limit - System.nanoTime(); }

  /** The lease lasts at least so long from when it was asked for. */
  void setDeadline(long sent, long seconds) { deadline = sent + SECONDS.toNanos(seconds); }

  static boolean isLeaseGone(Throwable error) {
    if (error instanceof EtcdException e && e.getErrorCode() == ErrorCode.NOT_FOUND) return true;
    return error != null && isLeaseGone(error.getCause());
  }

  /** -1 when the key is not there. */
  static int placeOf(String key, GetResponse all) {
    return all.getKvs().stream().map(KeyValue::getKey).toList().indexOf(b(key));
  }

  /** Wakes at a DELETE, and when the watch fails. */
  static Watch.Listener onDelete(Semaphore deletes) {
    return Watch.listener(r -> {
      if (r.getEvents().stream().anyMatch(e -> e.getEventType() == EventType.DELETE)) deletes.release();
    }, error -> deletes.release());
  }
}
