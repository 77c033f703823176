<?php

// A shop that counts its visitors and sells tea: as a page behind a web server or `php -S`, and on the command line
// as one visitor after the other who buys. REDIS_MONITORS names the monitors, host:port with commas between.

declare(strict_types=1);

require_once __DIR__ . '/ShopRedis.php';

/** Takes one piece of KEYS[1] for the order KEYS[2], whose receipt it leaves: asked again, it sells nothing more. */
const SELL = <<<'LUA'
    if redis.call('EXISTS', KEYS[2]) == 0 and tonumber(redis.call('GET', KEYS[1]) or 0) > 0 then
      redis.call('DECR', KEYS[1])
      redis.call('SET', KEYS[2], 'sold', 'EX', 86400)
    end
    return redis.call('EXISTS', KEYS[2])
    LUA;

function visit(ShopRedis $redis): string
{
    try {
        return (string) $redis->write('incr', 'visits');
    } catch (OutcomeUnknown) {
        return '?'; // counted or not: better than counted twice
    }
}

function sell(ShopRedis $redis, string $order): bool
{
    return $redis->writeIdempotent('eval', SELL, ['stock:tea', "order:$order"], 2) === 1;
}

$monitors = getenv('REDIS_MONITORS') ?: '127.0.0.1:26379,127.0.0.1:26380,127.0.0.1:26381';
$redis = new ShopRedis(
    explode(',', $monitors),
    password: getenv('REDIS_PASSWORD') ?: null,
    monitorPassword: getenv('MONITOR_PASSWORD') ?: null,
);
if ($redis->read('get', 'stock:tea') === false) {
    $redis->writeIdempotent('set', 'stock:tea', 1000, ['nx']);
}

if (PHP_SAPI === 'cli') {
    $visitors = (int) ($argv[1] ?? PHP_INT_MAX);
    for ($i = 0; $i < $visitors; $i++, usleep(50_000)) {
        $visit = visit($redis);
        $sold = sell($redis, bin2hex(random_bytes(8))) ? 'sold' : 'sold out';
        echo date('H:i:s'), " visit $visit, $sold, {$redis->read('get', 'stock:tea')} left\n";
    }
    exit;
}

$order = $_POST['order'] ?? '';
$sold = is_string($order) && ctype_xdigit($order) && sell($redis, $order);
?>
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Tea</title>
<h1>Tea</h1>
<p>You are visitor <?= visit($redis) ?>. <?= (int) $redis->read('get', 'stock:tea') ?> packets are left.</p>
<?php if ($sold) { ?>
<p><strong>One of them was yours. Thank you!</strong></p>
<?php } ?>
<form method="post">
  <input type="hidden" name="order" value="<?= bin2hex(random_bytes(8)) ?>">
  <button>Buy a packet</button>
</form>
</html>
