import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.GetOption.SortTarget;
import io.etcd.jetcd.options.PutOption;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;

/** etcd's fair lock as an article has it, with its mistakes. */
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
  interface Resource { void write(String item, long... token); }

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    String key = lock + "/" + UUID.randomUUID(); //@ begin
    long lease = leases.grant(ttl).get().getID(); //@ grant
    timer.scheduleAtFixedRate(() -> heartbeat(lease), firstBeat, period, MILLISECONDS); //@ beat-first
    long mine = kv.put(b(key), b(me), withLease(lease)) //@ put
        .thenApply(put -> put.getHeader().getRevision())
        .exceptionally(e -> { e.printStackTrace(); return 0L; }).get(); //@ !put-error-forgotten
    var all = kv.get(b(lock), GetOption.builder().isPrefix(true) //@ read !prefix-without-slash !order-by-mod
        .withSortField(SortTarget.MOD).build()).get();
    if (all.getCount() > 0 && all.getKvs().get(0).getModRevision() != mine) {
      var before = all.getKvs().get(Math.max(0, placeOf(key, all) - 1));
      var latch = new CountDownLatch(1);
      var watcher = watch.watch(before.getKey(), r -> latch.countDown()); //@ watch !watch-without-revision
      boolean woken = latch.await(timeLeft(), NANOSECONDS); //@ await !any-delete-is-mine
      if (!woken) { watcher.close(); return; } // the limit //@ unwatch-lost !key-left
      watcher.close(); //@ unwatch
    }
    for (var item : job) { // the lock is mine //@ work
      // nothing is checked before a write //@ check !no-own-deadline
      resource.write(item, mine); //@ write
    }
    timer.shutdown(); //@ stop-heartbeat
    kv.delete(b(key)).get(); //@ give-back !lease-left
    // lost: it has no way to know //@ lost
    //@ [hide]
  }

  //@ [show]
  void heartbeat(long lease) {
    leases.keepAliveOnce(lease); //@ beat !answer-not-read
    // the next after the period //@ beat-sleep !one-loss-is-fatal
  }
  //@ [hide]

  static ByteSequence b(String text) { return ByteSequence.from(text, UTF_8); }

  static PutOption withLease(long lease) { return PutOption.builder().withLeaseId(lease).build(); }

  long timeLeft() { return limit - System.nanoTime(); }

  /** -1 when the key is not there. */
  static int placeOf(String key, GetResponse all) {
    return all.getKvs().stream().map(KeyValue::getKey).toList().indexOf(b(key));
  }
}
