@param gg.jte.Content more = null
@template.platform.html.panel(
    size = "small",
    eyebrow = "Your draft",
    title = "Make it sound like you",
    text = "Edit it here, then send it from your own inbox.",
    actions = @`<button type="button" class="primary big" data-copy="text">${onsite.app.platform.html.Icons.of("copy")}<span class="words">Copy the email</span></button>${more}`)
