@param String address
@template.platform.html.panel(
    eyebrow = "Up next",
    size = "small",
    title = address.startsWith("/mocks/") ? "Back to your mock interview" : "The next question",
    actions = @`<a class="button primary big" href="${address}">Continue</a>`)
