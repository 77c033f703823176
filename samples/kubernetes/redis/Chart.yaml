apiVersion: v2
name: redis
description: A Redis or Valkey master with replicas, for applications that use Jedis Failover
type: application
version: 0.11.0
kubeVersion: ">=1.26.0-0"
keywords: [redis, valkey, failover, jedis]
annotations:
  licenses: Apache-2.0
