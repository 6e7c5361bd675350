import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.GetOption.SortOrder;
import io.etcd.jetcd.options.GetOption.SortTarget;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent.EventType;
import java.util.concurrent.CountDownLatch;

/** Follows who leads an election, and never campaigns. */
abstract class Listing {
  // What the application brings.
  KV kv;
  Watch watch;
  String name;
  abstract void show(KeyValue leader);

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    for (;;) {
      var first = kv.get(b(name + "/"), firstByCreate(SortOrder.ASCEND).build()).get(); //@ read
      boolean led = !first.getKvs().isEmpty();
      if (led) show(first.getKvs().get(0));
      var key = led ? first.getKvs().get(0).getKey() : b(name + "/");
      var from = WatchOption.builder().isPrefix(!led)
          .withRevision(first.getHeader().getRevision() + 1).build();
      var changed = new CountDownLatch(1);
      var watcher = watch.watch(key, from, r -> r.getEvents().forEach(e -> { //@ watch
        if (!led || e.getEventType() == EventType.DELETE) changed.countDown();
        else show(e.getKeyValue()); // the leader proclaims another value
      }), error -> changed.countDown());
      changed.await(); //@ await
      watcher.close(); //@ unwatch
    }
    //@ [hide]
  }

  static ByteSequence b(String text) { return ByteSequence.from(text, UTF_8); }

  static GetOption.Builder firstByCreate(SortOrder order) {
    return GetOption.builder().isPrefix(true).withSortField(SortTarget.CREATE).withSortOrder(order).withLimit(1);
  }
}
