package onsite.app.platform.web;

/// Creates the [HttpErrorException]s of the common statuses. `title` heads the error page, and `detail` tells the user
/// what to do.
public final class HttpErrors {
    private HttpErrors() {}

    /// 400: a malformed request.
    public static HttpErrorException badRequest(String title, String detail) {
        return new HttpErrorException(400, title, detail);
    }

    /// 403: the user isn't allowed to do this.
    public static HttpErrorException forbidden(String title, String detail) {
        return new HttpErrorException(403, title, detail);
    }

    /// 404: nothing is at this address.
    public static HttpErrorException notFound(String title, String detail) {
        return new HttpErrorException(404, title, detail);
    }

    /// 409: the current state doesn't allow it.
    public static HttpErrorException conflict(String title, String detail) {
        return new HttpErrorException(409, title, detail);
    }

    /// 422: a value is missing or invalid.
    public static HttpErrorException unprocessable(String title, String detail) {
        return new HttpErrorException(422, title, detail);
    }

    /// 429: a rate limit or quota is used up.
    public static HttpErrorException tooMany(String title, String detail) {
        return new HttpErrorException(429, title, detail);
    }

    /// 503: Onsite can't do it right now.
    public static HttpErrorException unavailable(String title, String detail) {
        return new HttpErrorException(503, title, detail);
    }
}
