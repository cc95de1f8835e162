package onsite.app.platform.web;

/// Whether submitted code runs in a sandbox.
public enum SandboxStatus {
    SANDBOX,

    /// There is no sandbox, so nothing runs until the user allows it.
    ASKING,

    /// There is no sandbox, and the user has allowed code to run anyway.
    WAIVED
}
