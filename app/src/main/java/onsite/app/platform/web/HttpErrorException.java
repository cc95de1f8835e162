package onsite.app.platform.web;

/// Aborts a request with an HTTP error, which is sent as a [ProblemDetail]. [HttpErrors] creates the common ones.
public final class HttpErrorException extends RuntimeException {
    private final transient ProblemDetail problem;

    public HttpErrorException(int status, String title, String detail) {
        super(detail);
        this.problem = new ProblemDetail(status, title, detail);
    }

    public ProblemDetail problem() {
        return problem;
    }
}
