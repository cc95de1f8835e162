package shop;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;

/// Start reading here: one server of the shop, wired by hand.
///
/// It prints JSON lines, reads new settings from its standard input, and stops when that ends.
public final class Shop {
    private Shop() {}

    /// @param arguments its name such as `orders-1`, its release, the data folder, and its settings
    public static void main(String[] arguments) throws Exception {
        String name = arguments[0];
        String service = name.substring(0, name.indexOf('-'));
        var telemetry = new Telemetry(service, name, arguments[1]);
        var settings = new Settings(arguments[3]);
        var database = new Database(Path.of(arguments[2]), settings, telemetry);
        var server = new Server(settings, telemetry);
        switch (service) {
            case "catalog" -> {
                var partner = new Dependency("partner", settings, telemetry);
                var catalog =
                        new Catalog(
                                database,
                                new Suggestions(partner, settings, telemetry),
                                settings,
                                telemetry);
                server.route("GET", "/categories", catalog::category);
                server.route("GET", "/search", catalog::search);
            }
            case "orders" -> {
                var stock = new Stock(new Dependency("warehouse", settings, telemetry));
                var payments = new Dependency("payments", settings, telemetry);
                server.route(
                        "POST",
                        "/orders",
                        new Orders(database, stock, payments, settings, telemetry)::place);
            }
            case "payments" -> {
                var bank = new Dependency("bank", settings, telemetry);
                server.route(
                        "POST",
                        "/charges",
                        new Payments(database, bank, settings, telemetry)::charge);
            }
            default ->
                    new Mailer(
                                    database,
                                    new Dependency("mail", settings, telemetry),
                                    settings,
                                    telemetry)
                            .start();
        }
        int port = service.equals("mailer") ? 0 : server.start();
        telemetry.watchProcess();
        telemetry.info("Started release " + arguments[1]);
        Telemetry.print("ready " + port);
        Telemetry.flush();
        obey(settings);
        server.stop();
        Telemetry.flush();
        System.exit(0);
    }

    private static void obey(Settings settings) throws IOException, JMException {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", 2);
            if (words[0].equals("configure")) {
                settings.update(words[1]);
            } else {
                Telemetry.print(
                        "diagnosis "
                                + URLEncoder.encode(diagnose(words[1]), StandardCharsets.UTF_8));
            }
            Telemetry.flush();
        }
    }

    /// Runs one of `jcmd`'s commands, such as `threadPrint`.
    private static String diagnose(String command) throws JMException {
        return (String)
                ManagementFactory.getPlatformMBeanServer()
                        .invoke(
                                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                                command,
                                new Object[] {new String[0]},
                                new String[] {String[].class.getName()});
    }
}
