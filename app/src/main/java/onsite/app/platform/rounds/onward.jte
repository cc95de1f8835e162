@param String address
@template.platform.web.panel(
    eyebrow = "Up next",
    size = "small",
    title = address.startsWith("/mocks/") ? "The rest of your interview" : "The next question",
    actions = @`<a class="button primary big" href="${address}">Continue</a>`)
