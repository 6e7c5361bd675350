import static java.util.concurrent.TimeUnit.MILLISECONDS;

import redis.clients.jedis.Jedis;

/** The old Redis lock, whose value says until when it is held. */
abstract class Listing {
  // What the application brings.
  Jedis jedis; // one connection
  String lock;
  long ttl; // ms
  long retry; // ms
  long limit; // the nanoTime() that ends the wait for the lock
  boolean keepsDeadline;
  Iterable<String> job;
  Resource resource;
  interface Resource { void write(String item, long... token); }

  volatile long deadline;

  @SuppressWarnings("deprecation") // this lock is made of the old commands
  void run() throws Exception {
    //@ [show]
    // jedis has a socket timeout of 500 ms
    String mine;
    for (;;) {
      deadline = System.nanoTime() + MILLISECONDS.toNanos(ttl);
      mine = String.valueOf(System.currentTimeMillis() + ttl); //@ stamp !client-clock
      if (jedis.setnx(lock, mine) == 1) break; // it is mine //@ setnx
      String shown = jedis.get(lock); //@ get
      long until = Long.MAX_VALUE;
      try { until = Long.parseLong(shown); }
      catch (NumberFormatException e) { e.printStackTrace(); } // null: it sleeps //@ get-nil !nil-unhandled
      if (until < System.currentTimeMillis()) {
        mine = String.valueOf(System.currentTimeMillis() + ttl);
        if (shown.equals(jedis.getSet(lock, mine))) break; // it is mine //@ getset !getset-moves-expiry
      }
      Thread.sleep(retry); //@ pause
      if (timeLeft() <= 0) return;
    }
    jedis.pexpire(lock, ttl); //@ expire !expire-apart
    for (var item : job) { // the lock is mine //@ work
      if (keepsDeadline && System.nanoTime() - deadline >= 0) break; //@ check
      resource.write(item); //@ write
    }
    jedis.del(lock); //@ release !deletes-anothers-lock
    //@ [hide]
  }

  long timeLeft() { return limit - System.nanoTime(); }
}
