import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.apache.zookeeper.CreateMode.EPHEMERAL_SEQUENTIAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper's lock, corrected. */
abstract class Listing {
  // What the application brings.
  ZooKeeper zk;
  String lock;
  String me;
  long limit; // the nanoTime() that ends the wait for the lock
  boolean keepsDeadline;
  Iterable<String> job;
  Resource resource;
  abstract void giveUp(); // clears up as the end of run does
  abstract void expired(); // stops the work
  interface Resource { void write(String item, long... token); }

  volatile String mine;
  volatile boolean disconnected;
  volatile long deadline;

  void run() throws Exception {
    //@ [show]
    String guid = UUID.randomUUID().toString(); //@ begin
    String path = "/locks/" + guid + "-" + lock + "_lock_"; //@ !guid
    zk.register(event -> { //@ session-listen
      if (event.getState() == KeeperState.SaslAuthenticated) return; // still connected
      disconnected = event.getState() != KeeperState.SyncConnected; //@ !stop-on-disconnect
      if (event.getState() == KeeperState.Expired) expired(); //@ session-await
    });
    if (keepsDeadline) new Thread(this::keepDeadline).start(); //@ session-renewed
    makeRoot(PERSISTENT); // "/locks"; NodeExistsException is fine //@ root
    while (mine == null) {
      try {
        mine = zk.create(path, me.getBytes(), OPEN_ACL_UNSAFE, EPHEMERAL_SEQUENTIAL); //@ create
      } catch (ConnectionLossException e) {
        mine = findByGuid(guid); // among the children //@ find !by-guid
      }
    }
    for (;;) {
      var names = zk.getChildren("/locks", false); //@ children
      var queue = queueOf(names, BY_NUMBER);
      int place = queue.indexOf(mine);
      if (place < 0) { expired(); return; }
      if (place == 0) break;
      var changes = new Semaphore(0); //@ listen !listen-first
      try { zk.getData(queue.get(place - 1), onChange(changes), null); } //@ look
      catch (NoNodeException e) { continue; }
      boolean woken = changes.tryAcquire(timeLeft(), NANOSECONDS); //@ await
      if (!woken) { giveUp(); return; } // and delete mine //@ give-up !timeout-read
      // the watch is used up: look again //@ unlisten !read-again
    }
    for (var item : job) { // the lock is mine //@ work
      if (disconnected || isPastDeadline()) { giveUp(); return; } //@ check
      resource.write(item, numberOf(mine)); //@ write
    }
    try { zk.delete(mine, -1); } catch (ConnectionLossException e) { /* close */ } //@ delete
    zk.close(); //@ close
    // expired(), or SessionExpiredException: my node is gone; stop the work //@ expired
    //@ [hide]
  }

  boolean isPastDeadline() { return keepsDeadline && System.nanoTime() - deadline >= 0; }

  /** The library does not report its pings, so this sends its own. An answer extends the session from its request. */
  void keepDeadline() {
    while (zk.getState().isAlive()) {
      long sent = System.nanoTime(), timeout = zk.getSessionTimeout() * 1_000_000L;
      try {
        zk.exists("/", false);
        deadline = sent + timeout;
      } catch (Exception e) { /* the deadline stays */ }
      java.util.concurrent.locks.LockSupport.parkNanos(timeout / 3);
    }
  }

  long timeLeft() { return limit - System.nanoTime(); }

  void makeRoot(CreateMode mode) throws Exception {
    try { zk.create("/locks", new byte[0], OPEN_ACL_UNSAFE, mode); }
    catch (NodeExistsException fine) { /* somebody was faster */ }
  }

  /** Null when there is no such node. It asks until it is answered. */
  String findByGuid(String guid) throws Exception {
    for (;;) {
      try {
        return zk.getChildren("/locks", false).stream()
            .filter(child -> child.startsWith(guid)).map(child -> "/locks/" + child).findAny().orElse(null);
      } catch (NoNodeException e) {
        return null;
      } catch (ConnectionLossException e) { /* again */ }
    }
  }

  /** Events of the connection wake nobody. */
  static Watcher onChange(Semaphore changes) {
    return event -> { if (event.getType() != Watcher.Event.EventType.None) changes.release(); };
  }

  /** The paths of this lock's nodes, ordered by their digits. A guid and its dash are 37 characters. */
  List<String> queueOf(List<String> names, Comparator<String> order) {
    return names.stream().filter(child -> child.startsWith(lock + "_lock_", 37))
        .sorted(Comparator.comparing(Listing::digitsOf, order)).map(child -> "/locks/" + child).toList();
  }

  /** Holds when the counter wraps round. */
  static final Comparator<String> BY_NUMBER = (one, other) -> numberOf(one) - numberOf(other);

  static int numberOf(String node) { return Integer.parseInt(digitsOf(node)); }

  static String digitsOf(String node) { return node.substring(node.lastIndexOf('_') + 1); }
}
