import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.apache.zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper's lock as an article has it, with its mistakes. */
abstract class Listing {
  // What the application brings.
  ZooKeeper zk;
  String lock;
  String me;
  long limit; // the nanoTime() that ends the wait for the lock
  Iterable<String> job;
  Resource resource;
  abstract void expired(); // stops the work
  interface Resource { void write(String item, long... token); }

  volatile String mine;
  volatile CountDownLatch latch;

  void run() throws Exception {
    //@ [show]
    String path = "/locks/" + lock + "_lock_"; //@ begin !no-guid
    makeRoot(PERSISTENT); // "/locks"; NodeExistsException is fine //@ root
    while (mine == null) {
      try {
        mine = zk.create(path, me.getBytes(), OPEN_ACL_UNSAFE, EPHEMERAL_SEQUENTIAL); //@ create
      } catch (ConnectionLossException e) {
        // create again
      }
    }
    var names = zk.getChildren("/locks", false); //@ children
    var queue = queueOf(names, BY_NUMBER);
    int place = queue.indexOf(mine);
    if (place < 0) { expired(); return; }
    Watcher anyEvent = event -> { if (latch != null) latch.countDown(); };
    if (place > 0 && zk.exists(queue.get(place - 1), anyEvent) != null) { //@ look !gone-is-mine
      latch = new CountDownLatch(1); //@ listen !latch-too-late
      latch.await(timeLeft(), NANOSECONDS); // its answer is dropped //@ await !timeout-counts-as-success
      latch = null; //@ unlisten !any-event-is-mine
    }
    for (var item : job) { // the lock is mine //@ work
      // nothing is checked before a write //@ check
      resource.write(item, numberOf(mine)); //@ write
    }
    zk.delete(mine, -1); //@ delete
    zk.close(); //@ close
    // expired(), or SessionExpiredException: my node is gone; stop the work //@ expired
    //@ [hide]
  }

  long timeLeft() { return limit - System.nanoTime(); }

  void makeRoot(CreateMode mode) throws Exception {
    try { zk.create("/locks", new byte[0], OPEN_ACL_UNSAFE, mode); }
    catch (NodeExistsException fine) { /* somebody was faster */ }
  }

  /** The paths of this lock's nodes, ordered by their digits. */
  List<String> queueOf(List<String> names, Comparator<String> order) {
    return names.stream().filter(child -> child.startsWith(lock + "_lock_"))
        .sorted(Comparator.comparing(Listing::digitsOf, order)).map(child -> "/locks/" + child).toList();
  }

  /** Holds when the counter wraps round. */
  static final Comparator<String> BY_NUMBER = (one, other) -> numberOf(one) - numberOf(other);

  static int numberOf(String node) { return Integer.parseInt(digitsOf(node)); }

  static String digitsOf(String node) { return node.substring(node.lastIndexOf('_') + 1); }
}
