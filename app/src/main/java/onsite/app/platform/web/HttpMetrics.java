package onsite.app.platform.web;

import io.javalin.http.Context;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Optional;

/// Times every response by route, method and status.
record HttpMetrics(MeterRegistry registry) {
    private static final String SAMPLE = "onsite.timer";

    void before(Context context) {
        context.attribute(SAMPLE, Timer.start(registry));
    }

    void after(Context context) {
        Timer.Sample sample = context.attribute(SAMPLE);
        if (sample == null) {
            return;
        }
        // Tag by route, not by path, to keep the label's cardinality low.
        String route = Optional.ofNullable(context.endpoints().lastHttpEndpoint())
                .map(endpoint -> endpoint.path)
                .orElse("none");
        sample.stop(Timer.builder("onsite.http")
                .tag("route", route)
                .tag("method", context.method().name())
                .tag("status", String.valueOf(context.statusCode()))
                .register(registry));
    }
}
