import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static redis.clients.jedis.params.SetParams.setParams;
import static redis.clients.jedis.util.CompareCondition.valueEq;

import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;

/** The Redis lock of a random token under NX and PX. */
abstract class Listing {
  // What the application brings.
  Jedis jedis; // one connection
  RedisClient pool; // for the heartbeat's thread
  ScheduledExecutorService timer;
  boolean hasDelex;
  String lock;
  long ttl; // ms
  long period; // ms
  long retry; // ms
  int replicas;
  long limit; // the nanoTime() that ends the wait for the lock
  boolean keepsDeadline;
  Iterable<String> job;
  Resource resource;
  abstract void giveUp(); // clears up as the end of run does
  abstract void lost(); // stops the work, and clears up
  interface Resource { void write(String item, long... token); }

  volatile long deadline;

  void run() throws Exception {
    //@ [show]
    // jedis has a socket timeout of 500 ms
    String token = UUID.randomUUID().toString(); //@ begin
    for (;;) {
      deadline = System.nanoTime() + MILLISECONDS.toNanos(ttl);
      if (jedis.set(lock, token, setParams().nx().px(ttl)) != null) break; //@ acquire !no-number
      Thread.sleep(retry); //@ pause !redisson-subscribes
      if (timeLeft() <= 0) { lost(); return; }
    }
    jedis.getConnection().setSoTimeout(2000); // WAIT takes its time
    if (replicas > 0 && jedis.waitReplicas(replicas, 1000) < replicas) { giveUp(); return; } //@ wait !redisson-waits
    jedis.getConnection().setSoTimeout(500);
    timer.scheduleAtFixedRate(() -> heartbeat(token), period, period, MILLISECONDS);
    for (var item : job) { // the lock is mine //@ work
      if (keepsDeadline && System.nanoTime() - deadline >= 0) { lost(); return; } //@ check
      resource.write(item); //@ write
    }
    timer.shutdown();
    if (hasDelex) jedis.delex(lock, valueEq(token)); // from Redis 8.4 on //@ release !compare-and-delete
    else jedis.eval("if redis.call('get',KEYS[1]) == ARGV[1] "
        + "then return redis.call('del',KEYS[1]) else return 0 end", 1, lock, token);
    // lost(): stop the work, release //@ lost
    //@ [hide]
  }

  //@ [show]
  void heartbeat(String token) { // if there is one: after each period //@ beat-sleep
    long sent = System.nanoTime();
    try {
      Object answer = hasDelex //@ beat
          ? pool.set(lock, token, setParams().condition(valueEq(token)).px(ttl))
          : pool.eval("if redis.call('get',KEYS[1]) == ARGV[1] then return "
              + "redis.call('pexpire',KEYS[1],ARGV[2]) end", 1, lock, token, "" + ttl);
      if (answer == null) lost(); // no longer the same token
      else deadline = sent + MILLISECONDS.toNanos(ttl);
    } catch (JedisException noAnswer) { /* the next one may get through */ }
  }
  //@ [hide]

  long timeLeft() { return limit - System.nanoTime(); }
}
