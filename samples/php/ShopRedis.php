<?php

declare(strict_types=1);

/** Nothing was applied: there was no master in time, or it refused. */
final class NotApplied extends RedisException
{
}

/** The command was sent and no reply came: nobody knows whether it was applied. */
final class OutcomeUnknown extends RedisException
{
}

/**
 * A Redis that may lose its master. Finds the nodes through the monitors, reads from a replica, writes to the
 * master, and goes on by itself when there is a new one. One command per call, with phpredis' names and replies.
 */
final class ShopRedis
{
    /** So begin the replies of a node that ran nothing. */
    private const REFUSALS = '/^(READONLY|LOADING|MASTERDOWN|NOREPLICAS)\b/';
    private const PAUSE_MICROS = 50_000;
    /** A long-lived script looks so often whether its replica is still a good one. */
    private const READER_SECONDS = 1;

    private ?Redis $master = null;
    private ?Redis $reader = null;
    private int $readerChosen = 0;

    /**
     * Connects to nobody yet.
     *
     * @param list<string> $monitors their addresses, host:port
     * @param float $patience seconds after which a call gives up waiting for a node
     * @param float $timeout seconds for each connection and each reply
     * @param ?string $monitorPassword the password of the monitors' port
     */
    public function __construct(
        private array $monitors,
        private readonly string $group = 'mymaster',
        private readonly ?string $password = null,
        private readonly float $patience = 10,
        private readonly float $timeout = 0.5,
        private readonly ?string $monitorPassword = null,
    ) {
    }

    /** read('get', 'stock:tea'). May miss the newest writes: replicas lag behind. */
    public function read(string $command, mixed ...$arguments): mixed
    {
        return $this->patiently(true, fn () => $this->send($this->reader(...), $command, $arguments));
    }

    /**
     * write('incr', 'visits'). Never sent again once it may have been applied.
     *
     * @throws OutcomeUnknown
     * @throws NotApplied
     */
    public function write(string $command, mixed ...$arguments): mixed
    {
        return $this->patiently(false, fn () => $this->send($this->master(...), $command, $arguments));
    }

    /** For what may be applied twice without harm (SET, DEL, a script that checks): sent until a reply comes. */
    public function writeIdempotent(string $command, mixed ...$arguments): mixed
    {
        return $this->patiently(true, fn () => $this->send($this->master(...), $command, $arguments));
    }

    private function patiently(bool $idempotent, Closure $attempt): mixed
    {
        $end = hrtime(true) + $this->patience * 1e9;
        $unknown = null;
        while (true) {
            try {
                return $attempt();
            } catch (NotApplied | OutcomeUnknown $e) {
                $this->master = $this->reader = null;
                $this->monitors[] = array_shift($this->monitors); // the first one may know an old master only
                $unknown ??= $e instanceof OutcomeUnknown ? $e : null;
                if (($unknown && !$idempotent) || hrtime(true) > $end) {
                    throw $unknown ?? $e;
                }
                usleep(self::PAUSE_MICROS);
            }
        }
    }

    private function send(Closure $node, string $command, array $arguments): mixed
    {
        try {
            $redis = $node();
        } catch (RedisException $e) {
            throw new NotApplied($e->getMessage(), 0, $e);
        }
        $redis->clearLastError();
        try {
            return $redis->$command(...$arguments);
        } catch (RedisException $e) {
            $reply = $redis->getLastError();
            throw match (true) {
                $reply === null => new OutcomeUnknown("$command: {$e->getMessage()}", 0, $e),
                preg_match(self::REFUSALS, $reply) === 1 => new NotApplied($reply, 0, $e),
                default => $e,
            };
        }
    }

    /** Asked for its role before each write: a node that died or froze meanwhile is noticed while nothing is sent. */
    private function master(): Redis
    {
        $this->master ??= $this->connect(...$this->askMonitors('getMasterAddrByName'));
        if ($this->master->role()[0] !== 'master') {
            throw new RedisException("the master of $this->group has become a replica");
        }
        return $this->master;
    }

    private function reader(): Redis
    {
        if ($this->reader === null || hrtime(true) - $this->readerChosen > self::READER_SECONDS * 1e9) {
            $this->reader = $this->chooseReader();
            $this->readerChosen = hrtime(true);
        }
        return $this->reader;
    }

    /** A replica that follows its master; else the master; without one a replica that lost it and has old data. */
    private function chooseReader(): Redis
    {
        $orphan = null;
        $replicas = $this->askMonitors('slaves');
        shuffle($replicas);
        foreach ($replicas as $replica) {
            if (str_contains($replica['flags'], 'down')) {
                continue;
            }
            try {
                $redis = $this->connect($replica['ip'], $replica['port']);
                $link = $redis->role()[3] ?? 'sync'; // not to be read from: amid a full copy, or no replica any more
                if ($link === 'connected') {
                    return $redis;
                }
                $orphan ??= $link === 'sync' ? null : $redis;
            } catch (RedisException) {
                // the next one
            }
        }
        try {
            return $this->master();
        } catch (RedisException $e) {
            return $orphan ?? throw $e;
        }
    }

    private function connect(string $host, string $port): Redis
    {
        $redis = new Redis();
        $redis->connect($host, (int) $port, $this->timeout, null, 0, $this->timeout);
        // Else phpredis dials the same address again by itself, whoever answers there by then.
        $redis->setOption(Redis::OPT_MAX_RETRIES, 0);
        if ($this->password !== null) {
            $redis->auth($this->password);
        }
        return $redis;
    }

    /** The reply of the first monitor that has one. */
    private function askMonitors(string $question): array
    {
        foreach ($this->monitors as $monitor) {
            [$host, $port] = explode(':', $monitor);
            try {
                $reply = $this->monitor($host, (int) $port)->$question($this->group);
                // During a failover, a Sentinel port returns no address, which phpredis turns into [].
                if ($reply || ($reply === [] && $question === 'slaves')) {
                    return $reply;
                }
            } catch (RedisException) {
                // the next one
            }
        }
        throw new RedisException("no monitor reports the nodes of $this->group");
    }

    private function monitor(string $host, int $port): RedisSentinel
    {
        $auth = $this->monitorPassword === null ? [] : [$this->monitorPassword];
        return version_compare(phpversion('redis'), '6', '<')
            ? new RedisSentinel($host, $port, $this->timeout, null, 0, $this->timeout, ...$auth)
            : new RedisSentinel(
                ['host' => $host, 'port' => $port, 'connectTimeout' => $this->timeout, 'readTimeout' => $this->timeout]
                    + ($this->monitorPassword === null ? [] : ['auth' => $this->monitorPassword]),
            );
    }
}
