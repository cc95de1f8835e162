@import onsite.app.group.sharing.SharedWorkView
@import onsite.app.platform.web.FormParams
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param SharedWorkView view
!{var form = view.form(); boolean isOnLine = form.line() > 0; boolean shares = view.work().isPrivate();}
!{String whole = view.general().isEmpty() ? (view.isOwn() ? "Ask your teachers a question" : "Your comment") : "Your reply";}
@template.platform.html.commenting(
    action = FormParams.address(view.address() + "/comments", java.util.Map.of("file", form.file(), "line", String.valueOf(form.line()))),
    label = isOnLine ? "Your comment on line " + form.line() : whole,
    text = form.text(),
    complaint = form.complaint(),
    button = shares ? "Share the " + view.work().noun() + " and send" : "Send",
    cancel = isOnLine ? view.address() : "",
    fields = @`@if(shares)<input type="hidden" name="share" value="yes">@endif`,
    draft = @`@template.platform.web.form-draft(chrome = chrome, name = view.draft(), form = "comment", noun = "comment")`)
