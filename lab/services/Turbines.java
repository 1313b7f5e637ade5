// A wind farm on Kafka: `send` publishes what the turbines measure, `archive` reads it as a member of a group.
import java.io.File;
import java.io.FileReader;
import java.time.Duration;
import java.util.Collections;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class Turbines {
  private static final Logger LOG = LoggerFactory.getLogger(Turbines.class);
  private static final String TOPIC = "readings";
  private static final AtomicLong DONE = new AtomicLong();
  /** While this file is there, storing a batch takes 9 s. */
  private static final File SLOW = new File("/srv/slow");
  private static volatile boolean running = true;

  public static void main(String[] args) throws Exception {
    boolean sends = args[0].equals("send");
    Properties settings = new Properties();
    settings.load(new FileReader(args[1]));
    Thread main = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(main)));
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    Runnable report = () -> LOG.info("{} {} readings so far", sends ? "Published" : "Archived", DONE.get());
    timer.scheduleWithFixedDelay(report, 10, 10, TimeUnit.SECONDS);
    try {
      if (sends) send(settings);
      else archive(settings);
    } finally {
      timer.shutdown();
    }
  }

  private static void send(Properties settings) throws InterruptedException {
    Random random = new Random();
    settings.put("acks", "all");
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < 10_000 && running; i++) {
        String turbine = "turbine-" + random.nextInt(48);
        StringBuilder watts = new StringBuilder();
        for (int sample = 0; sample < 60; sample++) watts.append(random.nextInt(3_000_000)).append(' ');
        producer.send(new ProducerRecord<>(TOPIC, turbine, watts.toString()), (where, error) -> {
          if (error == null) DONE.incrementAndGet();
          else LOG.error("Could not publish a reading of {}", turbine, error);
        });
        Thread.sleep(250);
      }
    }
  }

  private static void archive(Properties settings) throws InterruptedException {
    settings.put("group.id", "archive");
    settings.put("enable.auto.commit", "false");
    settings.put("auto.offset.reset", "earliest");
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(Collections.singleton(TOPIC));
      while (running) {
        try {
          int count = consumer.poll(Duration.ofSeconds(1)).count();
          if (count > 0 && SLOW.exists()) Thread.sleep(9000);
          DONE.addAndGet(count);
          if (count > 0) consumer.commitSync();
        } catch (KafkaException error) {
          LOG.error("Could not archive a batch", error);
          Thread.sleep(1000);
        }
      }
    }
  }

  private static void stop(Thread main) {
    running = false;
    try {
      main.join(10_000);
    } catch (InterruptedException error) {
      Thread.currentThread().interrupt();
    }
  }
}
