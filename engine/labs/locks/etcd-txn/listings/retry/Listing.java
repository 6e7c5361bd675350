import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.grpc.stub.StreamObserver;

/** A lock by one transaction of etcd: whoever creates the key holds it. */
abstract class Listing {
  // What the application brings.
  KV kv;
  Lease leases;
  String lock;
  String me;
  long ttl; // seconds
  long retry; // ms
  long limit; // the nanoTime() that ends the wait for the lock
  boolean keepsDeadline;
  Iterable<String> job;
  Resource resource;
  abstract void lost(); // stops the work, and clears up
  interface Resource { void write(String item, long... token); }

  volatile long deadline;

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    setDeadline(System.nanoTime(), ttl); //@ begin
    long lease = leases.grant(ttl).get().getID(); //@ grant
    var beating = leases.keepAlive(lease, new Heartbeat());
    long token;
    for (;;) {
      var answer = kv.txn() //@ txn
          .If(new Cmp(b(lock), Cmp.Op.EQUAL, CmpTarget.createRevision(0)))
          .Then(Op.put(b(lock), b(me), withLease(lease)))
          .Else(Op.get(b(lock), GetOption.DEFAULT)).commit().get();
      if ((token = createdWith(lease, answer)) != 0) break;
      Thread.sleep(retry); //@ pause !polls
      if (timeLeft() <= 0) { lost(); return; }
    }
    for (var item : job) { // the lock is mine //@ work
      if (keepsDeadline && System.nanoTime() - deadline >= 0) { lost(); return; } //@ check
      resource.write(item, token); //@ write
    }
    beating.close(); //@ stop-heartbeat
    leases.revoke(lease).get(); // takes the key along //@ revoke
    // lost(): stop waiting or working, revoke //@ lost
    //@ [hide]
  }

  //@ [show]
  class Heartbeat implements StreamObserver<LeaseKeepAliveResponse> {
    public void onNext(LeaseKeepAliveResponse r) { renewed(r.getTTL()); } //@ beat !answer-read
    public void onError(Throwable e) { if (isLeaseGone(e)) onCompleted(); } //@ !jetcd-on-error
    public void onCompleted() { if (keepsDeadline) lost(); } //@ !jetcd-on-completed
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

  /** The key's create revision, also when an earlier try made it; 0 when it is another lease's. */
  static long createdWith(long lease, TxnResponse r) {
    if (r.isSucceeded()) return r.getHeader().getRevision();
    var found = r.getGetResponses().get(0).getKvs().get(0);
    return found.getLease() == lease ? found.getCreateRevision() : 0;
  }
}
