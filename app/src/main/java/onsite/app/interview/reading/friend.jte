@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.interview.reading.FriendForm view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections">
  <header>
    <p class="trail"><a href="${view.subject().address()}">${view.subject().title()}</a></p>
    <h1>Read for a friend</h1>
    <p class="lead">Go by what they said, not by what they probably meant. Grammar and polish don't matter. If you can't point to the words, the answer is no.</p>
  </header>
  <form method="post" action="${view.address()}" class="stack wide" data-once>
    <input type="hidden" name="version" value="${view.version()}">
    @for(var sheet : view.sheets())
    <section class="stack">
      <div class="list-head"><h2>${sheet.answer().title()}</h2></div>
      @if(!sheet.answer().context().isEmpty())<p class="asks muted indented">${sheet.answer().context()}</p>@endif
      @template.interview.reading.said(answer = sheet.answer(), speaker = "Candidate")
      @if(!sheet.answer().code().isEmpty())<pre class="value" tabindex="0" role="group" aria-label="Their code for ${sheet.answer().title()}">${sheet.answer().code()}</pre>@endif
      @for(var question : sheet.questions())
      <fieldset class="criterion">
        <legend>${question.asks()} @if(!question.note().isEmpty())<span class="muted">Note: ${question.note()}</span>@endif</legend>
        <label><input type="radio" name="${question.field()}" value="no" required checked="${question.flag()}"> No</label>
        <details class="more"><summary>Yes, where they say…</summary>
          @for(int i = 0; i < sheet.sentences().size(); i++)<label><input type="radio" name="${question.field()}" value="${i}"> ${sheet.sentences().get(i)}</label>@endfor
        </details>
      </fieldset>
      @endfor
    </section>
    @endfor
    <div class="row"><button class="primary big">Submit the answers</button></div>
  </form>
</div>
`)
