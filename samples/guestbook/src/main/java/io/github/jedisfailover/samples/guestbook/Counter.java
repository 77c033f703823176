package io.github.jedisfailover.samples.guestbook;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Takes what a page sends: {@code POST /entries} with {@code {"name": .., "text": ..}}, answered
 * with the newest entries, and {@code POST /nodes/7000/kill}. Errors have their reason in JSON too.
 */
final class Counter extends Handler.Abstract {
  private static final Pattern ORDER = Pattern.compile("/nodes/(\\d{1,5})/(\\w+)");

  private final Gson gson = new Gson();
  private final Shop shop;
  private final Orders orders;

  Counter(Shop shop, Orders orders) {
    this.shop = shop;
    this.orders = orders;
  }

  private record Draft(String name, String text) {}

  private record Problem(String error) {}

  @Override
  public boolean handle(Request request, Response response, Callback end) throws Exception {
    // Another site that is open in the same browser must not press our buttons.
    String from = request.getHeaders().get("Sec-Fetch-Site");
    if (!request.getMethod().equals("POST") || (from != null && !from.equals("same-origin"))) {
      return false;
    }
    String path = Request.getPathInContext(request);
    Matcher order = ORDER.matcher(path);
    try {
      if (path.equals("/entries")) {
        answer(response, end, HttpStatus.CREATED_201, sign(Content.Source.asString(request)));
      } else if (order.matches()) {
        orders.take(order.group(2), Integer.parseInt(order.group(1)));
        answer(response, end, HttpStatus.ACCEPTED_202, List.of());
      } else {
        return false;
      }
    } catch (JsonParseException e) {
      answer(
          response,
          end,
          HttpStatus.BAD_REQUEST_400,
          new Problem("The request body is not a JSON object."));
    } catch (IllegalArgumentException e) {
      answer(response, end, HttpStatus.BAD_REQUEST_400, new Problem(e.getMessage()));
    } catch (JedisException e) {
      answer(response, end, HttpStatus.SERVICE_UNAVAILABLE_503, new Problem(e.getMessage()));
    }
    return true;
  }

  private List<Entry> sign(String json) {
    Draft draft = gson.fromJson(json, Draft.class);
    if (draft == null) {
      throw new IllegalArgumentException("An entry needs a name and a text.");
    }
    return shop.book().sign(draft.name(), draft.text());
  }

  private void answer(Response response, Callback end, int status, Object body) {
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
    Content.Sink.write(response, true, gson.toJson(body), end);
  }
}
