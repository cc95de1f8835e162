/** A request that the service refuses. The message is safe to show to the caller. */
final class OrderException extends RuntimeException {
    OrderException(String message) {
        super(message);
    }
}
