@import onsite.app.exercises.assisted.AssistedSessionType
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param AssistedSessionType.Waiting view
@template.platform.web.layout(chrome = chrome, script = "assisted.js", content = @`
<div class="page narrow">@template.platform.html.panel(
    eyebrow = view.name(),
    title = "Replaying your changes",
    text = "Onsite runs the hidden tests after each change you made. This can take a minute.",
    actions = @`<form method="post" action="${view.address()}/replay" id="replay"><button class="primary big" data-wait="Running the tests…">Show the debrief</button></form>`)</div>
`)
