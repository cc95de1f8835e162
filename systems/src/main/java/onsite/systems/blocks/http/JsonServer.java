package onsite.systems.blocks.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import io.javalin.Javalin;
import io.javalin.config.RoutesConfig;
import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import onsite.systems.blocks.resilience.Unavailable;

/// An HTTP server on the loopback interface. Any error in a route becomes `{"error": …}`.
public final class JsonServer {
    /// Strict types: accepts `5` only for a number, and `"5"` only for a string.
    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();

    /// A backslash before the escape would make it ordinary text.
    private static final Pattern ZERO = Pattern.compile("(?<!\\\\)(?:\\\\{2})*+\\\\u0000");

    private static final int STOP_MILLIS_MAX = 5_000;
    private static final long REPORT_NANOS = 1_000_000_000;
    private static final AtomicLong reported = new AtomicLong(System.nanoTime() - REPORT_NANOS);

    private JsonServer() {}

    /// Starts the server. [Javalin#stop] lets in-flight requests finish.
    public static Javalin start(int port, Consumer<RoutesConfig> routes) {
        return Javalin.create(config -> {
                    config.startup.showJavalinBanner = false;
                    config.startup.showOldJavalinVersionWarning = false;
                    config.jetty.modifyServer(jetty -> jetty.setStopTimeout(STOP_MILLIS_MAX));
                    var methods = new HttpMethodRules(config);
                    config.routes.exception(HttpResponseException.class, (e, http) -> refuse(e, http, methods));
                    config.routes.exception(Exception.class, JsonServer::apologize);
                    routes.accept(config.routes);
                })
                .start("127.0.0.1", port);
    }

    private static void refuse(HttpResponseException e, Context http, HttpMethodRules methods) {
        String sentence = e.getStatus() == 405
                ? http.path() + " only accepts " + methods.allow(http) + "."
                : String.valueOf(e.getMessage());
        send(http, Response.error(e.getStatus(), sentence));
    }

    private static void apologize(Exception e, Context http) {
        var unavailable = Unavailable.in(e);
        if (unavailable.isPresent()) { // whoever noticed it has logged it
            http.header("Retry-After", "1");
            send(http, Response.error(503, String.valueOf(unavailable.get().getMessage())));
            return;
        }
        long now = System.nanoTime();
        long last = reported.get();
        // One line a second is enough to see what's wrong, even if every request fails.
        if (now - last > REPORT_NANOS && reported.compareAndSet(last, now)) {
            System.err.println(http.method() + " " + http.path() + " failed: " + e);
        }
        send(http, Response.error(500, "Something went wrong on this server. Try again later."));
    }

    public static void send(Context http, Response response) {
        http.status(response.status());
        response.location().ifPresent(url -> http.header("Location", url));
        response.body().ifPresent(http::json);
    }

    /// Refuses the character U+0000. JSON may contain it, but PostgreSQL can't store it.
    ///
    /// @return the same text
    public static String storable(String json) {
        if (ZERO.matcher(json).find()) {
            throw new BadRequestResponse("Text can't contain the character U+0000.");
        }
        return json;
    }

    /// Reads the body as a record. Fields that the caller leaves out are null or 0.
    ///
    /// @throws BadRequestResponse if it isn't one; the caller gets a 400 that names the field
    public static <T> T read(Context http, Class<T> type) {
        T value;
        try {
            value = JSON.readValue(storable(http.body()), type);
        } catch (UnrecognizedPropertyException e) {
            throw new BadRequestResponse("There is no field " + e.getPropertyName() + ".");
        } catch (JsonMappingException e) {
            throw new BadRequestResponse(
                    e.getPath().isEmpty()
                            ? "Send a JSON object."
                            : e.getPath().getFirst().getFieldName() + " isn't valid.");
        } catch (JsonProcessingException e) {
            throw new BadRequestResponse("Send a JSON object.");
        }
        if (value == null) {
            throw new BadRequestResponse("Send a JSON object.");
        }
        return value;
    }
}
