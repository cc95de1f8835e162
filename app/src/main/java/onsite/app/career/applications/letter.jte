@import onsite.app.platform.web.PageLayout
@import onsite.app.career.applications.ApplicationView
@param PageLayout chrome
@param ApplicationView.EmailDraft view
!{var page = "/applications/" + view.id(); var here = page + "/write/" + view.letter().id();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside jobs">
  @template.career.applications.tabs(current = "/applications")
  <section class="letter" aria-labelledby="title">
    <p class="muted">Email to <a href="${page}">${view.company()}</a>@if(!view.email().to().isEmpty()), <span id="to">${view.email().to()}</span>@endif</p>
    <h1 id="title">${view.title()}</h1>
    @if(view.sender().isEmpty() || view.signature().hasComplaints())
    <form method="post" action="${here}/signature" class="fields adding">
      @template.platform.html.field(form = view.signature(), name = "name", label = "How do you sign your emails?")
      <button>Save</button>
    </form>
    @endif
    <div class="stack">
      @template.platform.web.form-draft(chrome = chrome, name = "email." + view.id() + "." + view.letter().id(), form = "sent", noun = "email")
      <div class="field"><label for="subject">Subject</label><input type="text" id="subject" form="sent" value="${view.email().subject()}"></div>
      <div class="field"><label for="text">Email</label><textarea id="text" form="sent" rows="14">${view.email().text()}</textarea></div>
    </div>
    @if(view.hasGaps())<p class="hint-line">Replace the words in [brackets]. <a href="${page}#details">Add what you know</a>, and Onsite fills them in next time.</p>@endif
  </section>
  <div>@template.career.applications.sending(more = @`
    <form method="post" action="${here}" id="sent" autocomplete="off" data-sender="${view.sender()}">
      <button class="big">I sent it</button>
    </form>
    <a class="or" href="${page}">Not now</a>
  `)</div>
</div>
`)
