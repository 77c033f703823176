package io.github.jedisfailover.internal.base.tls;

import io.github.jedisfailover.internal.base.runtime.Log;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The last valid version of a key store or trust store. It compares the files' content, because
 * timestamps and sizes can stay the same in a renewal, and reading costs far less than a handshake.
 * Thread-safe.
 *
 * @param <T> the parsed form
 */
@NullMarked
public final class ReloadingStore<T> {
  private static final Log log = Log.of(ReloadingStore.class);

  private final String name;
  private final List<Path> files;
  private final Parser<T> parser;
  private final ReentrantLock lock = new ReentrantLock();
  private List<byte[]> seen;
  private T value;

  private interface Parser<T> {
    T parse(List<byte[]> contents) throws TlsException, IOException, GeneralSecurityException;
  }

  private ReloadingStore(String setting, List<Path> files, Parser<T> parser) {
    this.name =
        setting + " " + files.stream().map(Path::toString).collect(Collectors.joining(" with "));
    this.files = files;
    this.parser = parser;
    this.seen = read();
    this.value = parse(seen);
  }

  /**
   * Loads trusted certificates.
   *
   * @throws IllegalArgumentException if the file is invalid
   */
  public static ReloadingStore<TrustManager[]> trust(
      String setting, Path file, @Nullable String password) {
    return new ReloadingStore<>(
        setting, List.of(file), contents -> StoreFormats.trust(contents.get(0), password));
  }

  /**
   * Loads a certificate and its key.
   *
   * @throws IllegalArgumentException if a file is invalid
   */
  public static ReloadingStore<KeyManager[]> keys(
      String setting, Path file, @Nullable Path keyFile, @Nullable String password) {
    return new ReloadingStore<>(
        setting,
        keyFile == null ? List.of(file) : List.of(file, keyFile),
        contents -> StoreFormats.keys(contents, password));
  }

  /** Checks the files, and returns their last valid version. */
  public T current() {
    lock.lock();
    try {
      refresh();
      return value;
    } finally {
      lock.unlock();
    }
  }

  /** An invalid version is parsed and logged only once. */
  private void refresh() {
    List<byte[]> previous = seen;
    seen = List.of();
    try {
      seen = read();
      if (Arrays.deepEquals(seen.toArray(), previous.toArray())) {
        return;
      }
      seen = read(); // The directory may have been swapped between the certificate and the key.
      value = parse(seen);
      log.info("Reloaded {}. New connections use it", name);
    } catch (IllegalArgumentException e) {
      boolean stillUnreadable = seen.isEmpty() && previous.isEmpty();
      if (!stillUnreadable) {
        log.warn(
            "{}. New connections still use the previous version", String.valueOf(e.getMessage()));
      }
    }
  }

  private List<byte[]> read() {
    List<byte[]> contents = new ArrayList<>();
    for (Path file : files) {
      try (InputStream in = new FileInputStream(file.toFile())) {
        contents.add(in.readAllBytes());
      } catch (IOException e) {
        throw new IllegalArgumentException(name + " cannot be read: " + e.getMessage(), e);
      }
    }
    return contents;
  }

  private T parse(List<byte[]> contents) {
    try {
      return parser.parse(contents);
    } catch (TlsException e) {
      throw new IllegalArgumentException(name + " cannot be loaded: " + e.getMessage(), e);
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      throw new IllegalArgumentException(
          name
              + " cannot be loaded. Check the file format (PEM, PKCS12 or JKS) and the store password",
          e);
    }
  }
}
