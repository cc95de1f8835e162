@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.interview.feedback.FeedbackPages.Refused view
!{String forms = onsite.app.platform.answers.FeedbackLink.address(view.subject().key());}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections" data-reloads="${forms}">
  <header>
    <p class="trail"><a href="${forms}">${view.subject().title()}</a></p>
    <h1>Onsite can't use that reply</h1>
    <p class="notice bad" id="reply-error" role="alert">${view.error()}</p>
  </header>
  @template.interview.feedback.reply(forms = forms, pasted = view.pasted())
</div>
`)
