@import onsite.app.platform.web.PageLayout
@import onsite.app.career.negotiation.CounterOfferView
@param PageLayout chrome
@param CounterOfferView view
!{var form = view.form(); boolean written = !view.text().isEmpty();}
!{gg.jte.Content numbers = @`
<form action="/counter-offer" method="post" id="numbers">
  @if(written)<input type="hidden" name="draft" value="${view.draft()}">@endif
  <h2>What they offered</h2>
  <div class="fields">@template.career.negotiation.terms(form = form)</div>
  <h2>What you want</h2>
  <div class="fields">
    @template.platform.html.field(
        form = form,
        name = "want-base",
        label = "Base salary you want",
        example = "195K-210K",
        hint = "For a range, start at a number you’d sign for")
    @template.platform.html.field(form = form, name = "want-stock", label = "Stock you want", example = "320K")
    @template.platform.html.field(form = form, name = "want-sign-on", label = "Sign-on bonus you want", example = "75K")
  </div>
  <details class="more" open="${view.uses("want-remote", "want-relocation", "want-vacation", "want-education")}"><summary>Remote work, relocation, vacation, and education</summary><div class="fields">
    @template.platform.html.field(form = form, name = "want-remote", label = "Remote days per week", example = "3")
    @template.platform.html.field(form = form, name = "want-relocation", label = "Relocation budget", example = "15K")
    @template.platform.html.field(form = form, name = "want-vacation", label = "Extra vacation days", example = "5")
    @template.platform.html.field(form = form, name = "want-education", label = "Learning budget per year", example = "3K")
  </div></details>
  <details class="more" open="${view.uses("rival", "rival-average", "current", "strength", "walk")}"><summary>Your reasons</summary><div class="fields">
    @template.platform.html.field(form = form, name = "rival", label = "Other offer from", hint = "Only if it’s true")
    @template.platform.html.field(form = form, name = "rival-average", label = "What it pays per year", example = "335K", hint = "Total, averaged over four years")
    @template.platform.html.field(form = form, name = "current", label = "What you make now", example = "320K", hint = "Total per year, only if it’s more")
    <div class="all">@template.platform.html.field(
        form = form,
        name = "strength",
        label = "What you’d bring to the team",
        example = "six years of running payment systems")</div>
    <div class="all checks"><label><input type="checkbox" name="walk" value="yes" checked="${form.has("walk")}"> Say that I can’t accept the offer as it stands. I’m ready to walk away.</label></div>
  </div></details>
  <details class="more" open="${written || view.uses("to", "from")}"><summary>Names</summary><div class="fields">
    @template.platform.html.field(form = form, name = "to", label = "Recruiter’s name", example = "Maya")
    @template.platform.html.field(form = form, name = "from", label = "Your name")
  </div></details>
  <p class="last"><button class="${written ? "big" : "primary big"}" name="write" value="yes">${written ? "Update the email" : "Write the email"}</button></p>
</form>`;}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside jobs">
  @template.career.applications.tabs(current = "/offers")
  <section class="${written ? "letter" : null}" aria-labelledby="title">
    <h1 id="title">${written ? "Ask " + form.value("company") + " for more" : "Write a counteroffer"}</h1>
    @for(String warning : view.warnings())<p class="notice">${warning}</p>@endfor
    @if(written && form.hasComplaints())<p class="notice bad" role="alert">The email hasn’t changed yet. Check the marked field below.</p>@endif
    @if(view.differs())<p class="notice bad" role="alert">You edited the words that this update changes, so your email is as you left it. Copy what you need from the new draft below it.</p>@endif
    @if(written)@template.platform.web.form-draft(
        chrome = chrome,
        name = onsite.app.platform.store.DraftKey.OfText.counteroffer(form.value("company")),
        form = "numbers",
        noun = "email")@endif
    @if(written)<textarea id="text" name="text" form="numbers" rows="${view.lines()}" aria-label="Your email">${view.text()}</textarea>@else${numbers}@endif
    @if(view.differs())<h2 class="last" id="redraft">The new draft</h2><textarea readonly rows="${view.lines()}" aria-labelledby="redraft">${view.draft()}</textarea>@endif
  </section>
  @if(written)
  <div>@template.career.applications.sending()</div>
  <div class="folds">@template.platform.html.fold(
      title = "Change the numbers and names",
      open = form.hasComplaints(),
      content = @`<div class="inside">${numbers}</div>`)</div>
  @else
  <aside aria-labelledby="result">
    <h2 id="result">Your email</h2>
    @template.platform.html.sketch(sketch = onsite.app.platform.html.ExerciseThumbnail.named("letter"))
    <p class="muted">Enter what they offered and what you want. Onsite writes the email, and you send it.</p>
  </aside>
  @endif
</div>
`)
