@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.teaching.StuckPages.Page page
@param onsite.app.group.teaching.MistakeGroup group
!{var view = page.view(); var tests = group.byTest(); var recipients = view.recipients(group);}
!{String whom = recipients.size() == 1 ? recipients.getFirst().member().name() : recipients.size() == group.members().size() ? "all " + recipients.size() : "the other " + recipients.size();}
<article class="mistake stack">
  <h3>${group.heading()}</h3>
  @for(var same : tests)
  !{var test = same.getFirst().test();}
  @if(test.isPresent())@template.group.teaching.test(test = test.get())@endif
  <ul class="names">
    @for(var stuck : same)
    <li>@if(stuck.sharesCode())<a href="${stuck.address()}">${stuck.member().name()}</a>@else${stuck.member().name()}@endif@if(view.hasComment(stuck)) <small>(has a comment)</small>@endif</li>
    @endfor
  </ul>
  @endfor
  @if(group.key().equals(page.open()))
  @template.platform.html.commenting(
      action = view.address() + "/comments?group=" + group.key(),
      label = "Your comment to " + whom,
      text = page.text(),
      complaint = page.complaint(),
      button = "Send",
      cancel = "",
      fields = @`@for(var stuck : recipients)<input type="hidden" name="run" value="${stuck.run().id().text()}">@endfor`,
      draft = @`@template.platform.web.form-draft(chrome = chrome, name = "comment." + group.key(), form = "comment", noun = "comment")`)
  @else
  <p><a class="button small" href="${view.address()}?group=${group.key()}#comment-text">Write to ${whom}</a></p>
  @endif
</article>
