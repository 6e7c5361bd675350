import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The fair lock that many articles teach: three threads line up under a prefix, and each watches the one before it.
 * Like theirs, a thread that is woken does not look whether its own key is still there. Cut the program off for longer
 * than its leases, and two threads work at once.
 */
public class MyLock {
  static final String LOCK = "/lock/mylock/";
  static final String URLS = env("ETCD_URLS", "http://127.0.0.1:2379,http://127.0.0.1:22379,http://127.0.0.1:32379");
  static final long WORK_SECONDS = Long.parseLong(env("WORK_SECONDS", "6"));

  static final Client etcd = Client.builder().endpoints(URLS.split(",")).build();
  static final ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
  static final AtomicInteger working = new AtomicInteger();

  public static void main(String[] args) throws Exception {
    boolean alone = true;
    try (etcd) {
      List<Callable<Boolean>> three = List.of(() -> contend("A"), () -> contend("B"), () -> contend("C"));
      for (var thread : threads.invokeAll(three)) alone &= thread.get();
    } finally {
      threads.shutdownNow();
    }
    System.out.println(alone ? "Each worked alone." : "Two worked at once.");
    System.exit(alone ? 0 : 1);
  }

  static boolean contend(String name) throws Exception {
    long lease = etcd.getLeaseClient().grant(15).get().getID();
    var renewals = threads.scheduleAtFixedRate(() -> etcd.getLeaseClient().keepAliveOnce(lease), 1, 12, SECONDS);
    ByteSequence key = bytes(LOCK + UUID.randomUUID());
    etcd.getKVClient().put(key, bytes(name), PutOption.builder().withLeaseId(lease).build()).get();
    awaitTurn(name, key);

    System.out.println(name + " has the lock");
    boolean alone = working.incrementAndGet() == 1;
    SECONDS.sleep(WORK_SECONDS);
    working.decrementAndGet();

    renewals.cancel(false);
    // A delete can be repeated, and one that meets an election may be lost.
    while (etcd.getKVClient().delete(key).orTimeout(2, SECONDS).exceptionally(error -> null).get() == null)
      SECONDS.sleep(1);
    System.out.println(name + " has let go");
    return alone;
  }

  static void awaitTurn(String name, ByteSequence key) throws Exception {
    var byRevision = GetOption.builder().isPrefix(true).withSortField(GetOption.SortTarget.MOD).build();
    var line = etcd.getKVClient().get(bytes(LOCK), byRevision).get();
    int place = line.getKvs().stream().map(KeyValue::getKey).toList().indexOf(key);
    if (place <= 0) return;

    KeyValue before = line.getKvs().get(place - 1);
    System.out.println(name + " waits for " + before.getValue());
    var deletes = WatchOption.builder().withRevision(line.getHeader().getRevision() + 1).withNoPut(true).build();
    var gone = new CountDownLatch(1);
    try (var watch = etcd.getWatchClient().watch(before.getKey(), deletes, told -> {
      if (!told.getEvents().isEmpty()) gone.countDown();
    })) {
      gone.await();
    }
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  static String env(String name, String usual) {
    return System.getenv().getOrDefault(name, usual);
  }
}
