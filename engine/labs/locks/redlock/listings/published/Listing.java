import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static redis.clients.jedis.params.SetParams.setParams;
import static redis.clients.jedis.util.CompareCondition.valueEq;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import redis.clients.jedis.RedisClient;

/** Redlock: the token lock on a majority of independent Redis servers. */
abstract class Listing {
  // What the application brings.
  List<RedisClient> servers;
  Executor threads; // one for each server
  boolean hasDelex;
  String lock;
  long ttl; // ms
  long retry; // ms
  long limit; // the nanoTime() that ends the wait for the lock
  boolean keepsDeadline;
  Iterable<String> job;
  Resource resource;
  abstract void giveUp(); // clears up as the end of run does
  interface Resource { void write(String item, long... token); }

  volatile long deadline;

  void run() throws Exception {
    //@ [show]
    for (;;) {
      token = UUID.randomUUID().toString(); //@ begin
      long drift = ttl / 100 + 2;
      deadline = System.nanoTime() + MILLISECONDS.toNanos(ttl - drift); //@ !validity-checked
      long granted = onAll(each -> each.set(lock, token, setParams().nx().px(ttl))); //@ ask !short-timeout
      if (granted > servers.size() / 2 && deadline - System.nanoTime() > 0) break; //@ judge !majority-in-time
      onAll(this::release); //@ undo !undo-everywhere
      Thread.sleep(retry / 2 + ThreadLocalRandom.current().nextLong(retry)); //@ pause !random-pause
      if (timeLeft() <= 0) { giveUp(); return; }
    }
    for (var item : job) { // the lock is mine //@ work
      if (keepsDeadline && System.nanoTime() - deadline >= 0) break; //@ check
      resource.write(item); //@ write
    }
    // stop the work; giveUp() goes on here too //@ give-back
    onAll(this::release); //@ release
    //@ [hide]
  }

  //@ [show]
  volatile String token;
  long onAll(Function<RedisClient, Object> command) { // at once; counts each OK
    var answers = servers.stream()
        .map(each -> CompletableFuture.supplyAsync(() -> command.apply(each), threads)
            .orTimeout(50, MILLISECONDS).exceptionally(noAnswer -> null))
        .toList();
    return answers.stream().filter(answer -> "OK".equals(answer.join())).count();
  }
  Object release(RedisClient each) {
    if (hasDelex) return each.delex(lock, valueEq(token)); // from Redis 8.4 on
    return each.eval("if redis.call('get',KEYS[1]) == ARGV[1] "
        + "then return redis.call('del',KEYS[1]) else return 0 end", 1, lock, token);
  }
  //@ [hide]

  long timeLeft() { return limit - System.nanoTime(); }
}
