package onsite.app.platform.web;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The hosts that get no proxy: this machine, and those in `NO_PROXY`. Never looks up a name.
///
/// @param text domains, IP addresses and CIDR ranges, separated by commas, or `*` for all. A domain includes its
///   subdomains, and a port limits the entry to that port.
record NoProxyList(String text) {
    private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");

    boolean contains(URI address) {
        String host = OutboundHttp.host(address).replaceFirst("\\.$", "");
        return isIn(host, "localhost")
                || literal(host)
                        .filter(it -> it.isLoopbackAddress() || it.isAnyLocalAddress())
                        .isPresent()
                || SEPARATOR
                        .splitAsStream(text.toLowerCase(Locale.ROOT))
                        .anyMatch(entry -> isIn(host, entry)
                                || isIn(host, entry.replaceFirst(":" + OutboundHttp.port(address) + "$", "")));
    }

    private static boolean isIn(String host, String entry) {
        return entry.equals("*")
                || literal(host)
                        .map(address -> isInRange(address, entry))
                        .orElseGet(() -> ("." + host).endsWith("." + entry.replaceFirst("^\\*?\\.", "")));
    }

    private static boolean isInRange(InetAddress address, String range) {
        byte[] bytes = address.getAddress();
        int hostBits = range.matches(".*/\\d{1,3}")
                ? bytes.length * Byte.SIZE - Integer.parseInt(range.substring(range.lastIndexOf('/') + 1))
                : 0;
        return literal(range.replaceFirst("/\\d{1,3}$", ""))
                .map(InetAddress::getAddress)
                .filter(network -> network.length == bytes.length)
                .filter(network ->
                        new BigInteger(1, network).xor(new BigInteger(1, bytes)).bitLength() <= hostBits)
                .isPresent();
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
