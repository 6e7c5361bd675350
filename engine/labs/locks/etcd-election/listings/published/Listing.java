import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.GetOption.SortOrder;
import io.etcd.jetcd.options.GetOption.SortTarget;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent.EventType;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Semaphore;

/** etcd's own election, step by step. */
abstract class Listing {
  // What the application brings.
  KV kv;
  Lease leases;
  Watch watch;
  String name;
  String me;
  long ttl; // seconds
  long limit; // the nanoTime() that ends the wait for the lock
  boolean keepsDeadline;
  Iterable<String> job;
  Resource resource;
  abstract void giveUp(); // clears up as the end of run does
  abstract void expired(); // stops the work
  interface Resource { void write(String item, long... token); }

  volatile long deadline;

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    setDeadline(System.nanoTime(), ttl);
    long lease = leases.grant(ttl).get().getID(); //@ session
    var beating = leases.keepAlive(lease, new Heartbeat());
    var key = b(name + "/" + Long.toHexString(lease));
    var r = kv.txn() //@ campaign
        .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.createRevision(0)))
        .Then(Op.put(key, b(me), withLease(lease)))
        .Else(Op.get(key, GetOption.DEFAULT)).commit().get();
    long rev = createdWith(lease, r); // of my key
    var older = firstByCreate(SortOrder.DESCEND).withMaxCreateRevision(rev - 1).build();
    for (;;) {
      var before = kv.get(b(name + "/"), older).get(); //@ read-before
      if (before.getKvs().isEmpty()) break;
      var deletes = new Semaphore(0);
      var from = WatchOption.builder()
          .withRevision(before.getHeader().getRevision()).build();
      var watcher = watch.watch(before.getKvs().get(0).getKey(), from, onDelete(deletes)); //@ watch
      boolean woken = deletes.tryAcquire(timeLeft(), NANOSECONDS); //@ await
      if (!woken) { watcher.close(); giveUp(); return; } // leaves as below //@ give-up
      watcher.close(); //@ unwatch
    }
    // nobody is before me: that is enough //@ !own-key-not-read
    for (var item : job) { // I lead //@ work
      if (keepsDeadline && System.nanoTime() - deadline >= 0) { expired(); return; } //@ check
      resource.write(item, rev); //@ write
    }
    kv.txn().If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.createRevision(rev))) //@ resign
        .Then(Op.delete(key, DeleteOption.DEFAULT)).commit().get();
    beating.close();
    leases.revoke(lease).get(); //@ close
    // expired(): give up; nothing is left to delete //@ expired
    //@ [hide]
  }

  //@ [show]
  class Heartbeat implements StreamObserver<LeaseKeepAliveResponse> {
    public void onNext(LeaseKeepAliveResponse r) { renewed(r.getTTL()); } //@ beat
    public void onError(Throwable e) { if (isLeaseGone(e)) onCompleted(); } //@ !jetcd-on-error
    public void onCompleted() { if (keepsDeadline) expired(); } //@ !jetcd-on-completed
    // the client sends one each TTL/3 //@ beat-sleep
  }
  //@ [hide]

  static ByteSequence b(String text) { return ByteSequence.from(text, UTF_8); }

  static PutOption withLease(long lease) { return PutOption.builder().withLeaseId(lease).build(); }

  long timeLeft() { return limit - System.nanoTime(); }

  /** The lease lasts at least so long from when it was asked for. */
  void setDeadline(long sent, long seconds) { deadline = sent + SECONDS.toNanos(seconds); }

  long lastAnswer = System.nanoTime();

  /** jetcd does not say when it sent a renewal, but that was after the last answer. */
  void renewed(long seconds) {
    setDeadline(lastAnswer, seconds);
    lastAnswer = System.nanoTime();
  }

  static boolean isLeaseGone(Throwable error) {
    if (error instanceof EtcdException e && e.getErrorCode() == ErrorCode.NOT_FOUND) return true;
    return error != null && isLeaseGone(error.getCause());
  }

  /** Wakes at a DELETE, and when the watch fails. */
  static Watch.Listener onDelete(Semaphore deletes) {
    return Watch.listener(r -> {
      if (r.getEvents().stream().anyMatch(e -> e.getEventType() == EventType.DELETE)) deletes.release();
    }, error -> deletes.release());
  }

  /** The key's create revision, also when an earlier try made it; 0 when it is another lease's. */
  static long createdWith(long lease, TxnResponse r) {
    if (r.isSucceeded()) return r.getHeader().getRevision();
    var found = r.getGetResponses().get(0).getKvs().get(0);
    return found.getLease() == lease ? found.getCreateRevision() : 0;
  }

  static GetOption.Builder firstByCreate(SortOrder order) {
    return GetOption.builder().isPrefix(true).withSortField(SortTarget.CREATE).withSortOrder(order).withLimit(1);
  }
}
