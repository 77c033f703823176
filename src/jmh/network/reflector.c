/*
 * Usage: reflector DEVICE MICROS
 *
 * Sends each IPv4 packet of a TUN device back after a delay, as if its destination had sent it.
 * Unlike netem, this needs no optional kernel module. It detaches once the device is ready.
 */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <netinet/ip.h>
#include <poll.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

enum { CAPACITY = 2048, MTU = 9000, NANOS_PER_SECOND = 1000000000 };

/* All packets have the same delay, so the oldest is always due first. */
static struct packet {
  int64_t due;
  ssize_t length;
  union {
    struct iphdr header;
    char bytes[MTU];
  };
} ring[CAPACITY];
static int oldest, count;

static int64_t nanos(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (int64_t)time.tv_sec * NANOS_PER_SECOND + time.tv_nsec;
}

static void receive(int device, int64_t delay) {
  while (count < CAPACITY) {
    struct packet *packet = &ring[(oldest + count) % CAPACITY];
    packet->length = read(device, packet->bytes, MTU);
    if (packet->length <= 0) return;
    if (packet->header.version != 4) continue;
    /* Exchanging the addresses keeps all checksums valid. */
    uint32_t source = packet->header.saddr;
    packet->header.saddr = packet->header.daddr;
    packet->header.daddr = source;
    packet->due = nanos() + delay;
    count++;
  }
}

static void deliver(int device) {
  for (; count > 0 && ring[oldest].due <= nanos(); count--) {
    if (write(device, ring[oldest].bytes, ring[oldest].length) < 0) err(1, "cannot deliver a packet");
    oldest = (oldest + 1) % CAPACITY;
  }
}

static void await_work(int device) {
  struct pollfd input = {.fd = device, .events = count < CAPACITY ? POLLIN : 0};
  int64_t left = count > 0 ? ring[oldest].due - nanos() : NANOS_PER_SECOND;
  struct timespec timeout = {left / NANOS_PER_SECOND, left % NANOS_PER_SECOND};
  if (left > 0) ppoll(&input, 1, &timeout, NULL);
}

int main(int argc, char **argv) {
  if (argc != 3) errx(2, "usage: reflector DEVICE MICROS");
  struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI};
  strncpy(request.ifr_name, argv[1], IFNAMSIZ - 1);
  int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  if (device < 0 || ioctl(device, TUNSETIFF, &request) < 0) err(1, "cannot open %s", argv[1]);
  pid_t child = fork();
  if (child < 0) err(1, "cannot detach");
  if (child > 0) return 0;

  prctl(PR_SET_TIMERSLACK, 1); /* The default would add 50 microseconds. */
  for (int64_t delay = atoll(argv[2]) * 1000;;) {
    deliver(device);
    receive(device, delay);
    await_work(device);
  }
}
