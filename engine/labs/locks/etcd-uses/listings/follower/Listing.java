import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Reads what is under a prefix, then follows every change. */
abstract class Listing {
  // What the application brings.
  KV kv;
  Watch watch;
  String prefix;
  abstract void reset(List<KeyValue> known);
  abstract void apply(List<WatchEvent> events);

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    for (;;) {
      var known = kv.get(b(prefix), GetOption.builder().isPrefix(true).build()).get(); //@ read
      reset(known.getKvs());
      var from = WatchOption.builder().isPrefix(true)
          .withRevision(known.getHeader().getRevision() + 1).build();
      var over = new CountDownLatch(1);
      var watcher = watch.watch(b(prefix), from, //@ watch
          r -> apply(r.getEvents()), error -> over.countDown());
      over.await(); // meanwhile each event is applied //@ await !watch-from-read
      watcher.close(); // compacted: read again //@ unwatch
    }
    //@ [hide]
  }

  static ByteSequence b(String text) { return ByteSequence.from(text, UTF_8); }
}
