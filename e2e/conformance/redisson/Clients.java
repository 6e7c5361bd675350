import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.*;
import org.redisson.Redisson;
import org.redisson.api.*;
import org.redisson.config.*;

/** Runs the listings with the real Redisson. A line of input is `ID open NAME=VALUE…`, `ID run` or `ID close`. */
public class Clients {
  final String id;
  final Map<String, String> given = new HashMap<>();
  final ExecutorService thread = Executors.newSingleThreadExecutor();
  volatile RedissonClient redisson;

  Clients(String id) { this.id = id; }

  public static void main(String[] args) {
    var all = new HashMap<String, Clients>();
    new BufferedReader(new InputStreamReader(System.in)).lines().map(line -> line.split(" ")).forEach(words -> {
      var client = all.computeIfAbsent(words[0], Clients::new);
      switch (words[1]) {
        case "open" -> client.thread.execute(() -> client.tellEnd(() -> client.open(words)));
        case "run" -> client.thread.execute(() -> client.tellEnd(client::run));
        default -> new Thread(all.remove(words[0])::close).start();
      }
    });
    System.exit(0);
  }

  void say(String what) { System.out.println(id + " " + System.currentTimeMillis() + " " + what); }
  Long number(String name) { return given.containsKey(name) ? Long.valueOf(given.get(name)) : null; }

  void tellEnd(Callable<String> part) {
    try {
      say(part.call());
    } catch (InvocationTargetException e) {
      say("throws " + e.getCause().getClass().getSimpleName());
    } catch (Exception e) {
      say("fails " + e);
    }
  }

  String open(String[] words) {
    Arrays.stream(words).skip(2).map(word -> word.split("=")).forEach(pair -> given.put(pair[0], pair[1]));
    redisson = Redisson.create(config());
    // Preloads the classes, which would otherwise delay the first lock.
    for (RLock lock : List.of(redisson.getLock(id), redisson.getFairLock(id), redisson.getFencedLock(id))) {
      lock.lock(1, TimeUnit.MINUTES);
      lock.unlock();
    }
    redisson.getTopic(id).addListener(String.class, (channel, message) -> {});
    return "open";
  }

  Config config() {
    String replica = given.getOrDefault("replica", "single");
    Config config = new Config().setThreads(1).setNettyThreads(2).setUseScriptCache(false)
        .setLockWatchdogTimeout(number("ttl")).setFairLockWaitTimeout(number("fairLockWaitTimeout"))
        .setCheckLockSyncedSlaves(!replica.equals("unchecked"));
    BaseConfig<?> servers = replica.equals("single")
        ? config.useSingleServer().setAddress(given.get("n1")).setConnectionMinimumIdleSize(3)
        : config.useMasterSlaveServers().setMasterAddress(given.get("n1")).addSlaveAddress(given.get("n2"))
            .setMasterConnectionMinimumIdleSize(3).setReadMode(ReadMode.MASTER);
    servers.setClientName(given.get("client"));
    servers.setRetryDelay(new ConstantDelay(java.time.Duration.ofMillis(1500)));
    return config;
  }

  String run() throws Exception {
    var begun = new AtomicBoolean();
    BooleanSupplier job = () -> !begun.getAndSet(true)
        || new CompletableFuture<Boolean>().completeOnTimeout(false, number("work"), TimeUnit.MILLISECONDS).join();
    Consumer<Long[]> resource = token -> say("holds " + Arrays.toString(token));
    String reentry = given.getOrDefault("reentry", "none");
    Class<?> listing = Class.forName(given.get("variant").replace("-", "") + ".Listing");
    listing.getMethod("run").invoke(listing.getConstructors()[0].newInstance(redisson, given.get("lock"),
        number("limit"), number("ttl"), !reentry.equals("none"), reentry.equals("forgotten"), job, resource));
    return "returns";
  }

  void close() {
    if (redisson != null) redisson.shutdown();
    thread.shutdownNow();
  }
}
