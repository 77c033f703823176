package io.github.jedisfailover.comparison;

import io.github.jedisfailover.RedisFailoverClient;
import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.testing.LocalMonitors;
import io.github.jedisfailover.testing.Readiness;
import io.github.jedisfailover.topology.NodeAddress;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/** A client under comparison. It has default settings, but reads from replicas if it can. */
enum Subject {
  /** This library as a non-voting client. */
  OURS {
    @Override
    Session connect(Deployment redis) {
      return session(redis.observer());
    }
  },

  /** This library in an application that runs a voting monitor. */
  VOTER {
    @Override
    Session connect(Deployment redis) {
      return session(redis.voter());
    }
  },

  /** Like {@link #VOTER}, but writes wait for a replica's acknowledgement. */
  REPLICATED {
    @Override
    Session connect(Deployment redis) {
      return session(redis.voter().durability(Durability.REPLICATED));
    }
  },

  /** This library as a non-voting client with monotonic reads. */
  MONOTONIC {
    @Override
    Session connect(Deployment redis) {
      return session(redis.observer().consistency(Consistency.MONOTONIC));
    }
  },

  /** This library with the {@link ReadmeSettings}. */
  README {
    @Override
    Session connect(Deployment redis) {
      RedisFailoverClient client = redis.participant().build();
      Readiness.await(redis.group(), client);
      return new Session(client::set, client::get, client::close);
    }
  },

  JEDIS {
    @Override
    Session connect(Deployment redis) {
      RedisSentinelClient client = jedis(redis.monitorAddresses());
      return new Session(client::set, client::get, client::close);
    }
  },

  LETTUCE {
    @Override
    Session connect(Deployment redis) {
      RedisURI.Builder uri =
          RedisURI.builder()
              .withSentinelMasterId(redis.masterName())
              .withTimeout(Duration.ofSeconds(2));
      redis.monitorAddresses().forEach(a -> uri.withSentinel(a.host(), a.port()));
      RedisClient client = RedisClient.create();
      StatefulRedisMasterReplicaConnection<String, String> connection =
          MasterReplica.connect(client, StringCodec.UTF8, uri.build());
      connection.setReadFrom(ReadFrom.REPLICA_PREFERRED);
      return new Session(
          connection.sync()::set,
          connection.sync()::get,
          () -> {
            connection.close();
            client.shutdown();
          });
    }
  },

  REDISSON {
    @Override
    Session connect(Deployment redis) {
      Config config = new Config();
      config.setCodec(org.redisson.client.codec.StringCodec.INSTANCE);
      config
          .useSentinelServers()
          .setMasterName(redis.masterName())
          .addSentinelAddress(
              redis.monitorAddresses().stream().map(Subject::uri).toArray(String[]::new));
      RedissonClient client = Redisson.create(config);
      return new Session(
          (key, value) -> client.getBucket(key).set(value),
          key -> (String) client.getBucket(key).get(),
          client::shutdown);
    }
  };

  /** A connected client. */
  record Session(Write write, Read read, Runnable end) implements AutoCloseable {
    interface Write {
      void set(String key, String value);
    }

    interface Read {
      String get(String key);
    }

    @Override
    public void close() {
      end.run();
    }
  }

  abstract Session connect(Deployment redis);

  static RedisSentinelClient jedis(List<NodeAddress> sentinels) {
    return RedisSentinelClient.builder()
        .masterName(LocalMonitors.NAME)
        .sentinels(
            sentinels.stream()
                .map(a -> new HostAndPort(a.host(), a.port()))
                .collect(Collectors.toSet()))
        .build();
  }

  private static Session session(RedisFailoverClient.Builder builder) {
    RedisFailoverClient client = builder.build();
    return new Session(client::set, client::get, client::close);
  }

  private static String uri(NodeAddress address) {
    return "redis://" + address.host() + ":" + address.port();
  }
}
