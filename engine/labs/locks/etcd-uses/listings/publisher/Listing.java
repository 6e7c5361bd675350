import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import java.util.List;

/** Publishes one version of a configuration after another. */
abstract class Listing {
  // What the application brings.
  KV kv;
  String prefix;
  long period; // ms
  List<String> versions;

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    for (var version : versions) {
      kv.put(b(prefix + "config"), b(version)).get(); //@ put
      Thread.sleep(period); //@ pause
    }
    //@ [hide]
  }

  static ByteSequence b(String text) { return ByteSequence.from(text, UTF_8); }
}
