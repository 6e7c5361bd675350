import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;

/** A counter under a version, with no lock at all. */
abstract class Listing {
  // What the application brings.
  KV kv;
  String counter;
  int rounds;
  abstract String think(String value);

  void run() throws Exception {
    //@ [show]
    // each get() waits 10 s at most, for a renewal 1 s
    for (int done = 0; done < rounds; ) {
      var now = kv.get(b(counter)).get().getKvs(); // empty: no key yet //@ read
      long version = now.isEmpty() ? 0 : now.get(0).getModRevision();
      var next = think(now.isEmpty() ? "0" : now.get(0).getValue().toString()); //@ think
      var answer = kv.txn() //@ compare-and-put !version-guards
          .If(new Cmp(b(counter), Cmp.Op.EQUAL, CmpTarget.modRevision(version)))
          .Then(Op.put(b(counter), b(next), PutOption.DEFAULT))
          .commit().get();
      if (answer.isSucceeded()) done++; // else somebody was faster: read again
    }
    //@ [hide]
  }

  static ByteSequence b(String text) { return ByteSequence.from(text, UTF_8); }
}
