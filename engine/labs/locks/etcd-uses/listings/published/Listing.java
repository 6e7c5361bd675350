import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.options.PutOption;
import java.util.concurrent.ScheduledExecutorService;

/** A service that registers its address under a lease. */
abstract class Listing {
  // What the application brings.
  KV kv;
  Lease leases;
  ScheduledExecutorService timer;
  String prefix;
  String me;
  String address;
  long ttl; // seconds
  long period; // ms
  abstract void serve();

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    register();
    timer.scheduleAtFixedRate(this::heartbeat, period, period, MILLISECONDS); //@ beat-sleep
    serve(); //@ serve
    timer.shutdown();
    leases.revoke(lease).get(); //@ leave
    //@ [hide]
  }

  //@ [show]
  volatile long lease;
  void register() {
    lease = leases.grant(ttl).join().getID(); //@ grant
    kv.put(b(prefix + me), b(address), withLease(lease)).join(); //@ put
  }
  void heartbeat() {
    leases.keepAliveOnce(lease); //@ beat !answer-not-read
  }
  //@ [hide]

  static ByteSequence b(String text) { return ByteSequence.from(text, UTF_8); }

  static PutOption withLease(long lease) { return PutOption.builder().withLeaseId(lease).build(); }
}
