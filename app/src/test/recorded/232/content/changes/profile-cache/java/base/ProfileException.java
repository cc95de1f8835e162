/** A request that the service refuses. The message is safe to show to the caller. */
final class ProfileException extends RuntimeException {
    ProfileException(String message) {
        super(message);
    }
}
