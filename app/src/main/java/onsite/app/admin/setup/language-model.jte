@import onsite.app.admin.setup.LanguageModelForm
@param LanguageModelForm choice
<div class="inside stack" id="model-setup">
  @if(choice.server().isPresent())
    <form method="post" action="/setup/language-model/test" data-parts="model-setup language-model-note" data-say="#tested" class="stack">
      <div class="row">
        <b id="model-in-use">${choice.note()}</b>
        <button id="test-model">Test it</button>
        <button form="model-off">Turn it off</button>
      </div>
      <p class="hint-line while-busy">Waiting for a reply. A local model may have to load first.</p>
      @if(choice.step() instanceof LanguageModelForm.Step.Tested tested)
        <p class="while-idle ${tested.result().passed() ? "" : "notice bad"}" id="tested">${tested.result().sentence()}</p>
      @endif
    </form>
    @if(choice.needsYes())
      !{var server = choice.server().get();}
      <form method="post" action="/setup/language-model/allow" id="model-consent" class="notice warn stack">
        <input type="hidden" name="server" value="${server.serverDigest()}">
        <p>${server.model()} runs on ${server.recipient()}. Onsite won't send it your words or your code until you allow that.</p>
        <div class="row"><button>Allow it</button></div>
      </form>
    @endif
    <form method="post" action="/setup/language-model/off" id="model-off" hidden></form>
    @template.platform.modelclient.check(check = choice.check().get(), address = "/setup/language-model/check")
    <details class="more" open="${choice.isChoosing()}">
      <summary>Use another model</summary>
      @template.admin.setup.choose-model(choice = choice)
    </details>
  @else
    <p>
      A language model can interview you, and grade your answers.
      Requirements still come from Onsite, word for word. In a round, the model never changes a verdict, but its help counts like hints.
    </p>
    @template.admin.setup.choose-model(choice = choice)
  @endif
  <p class="${choice.server().filter(it -> !it.isOnThisMachine()).isPresent() ? "notice warn" : null}">
    <strong>What Onsite sends:</strong> with each message in a mock round or design interview, the exercise with its hints and expected approach, the conversation,
    your code or drawing, and what the judge found in it. The tutor gets the same, or the text of the page you're on. For a debrief or the coach, Onsite sends
    the whole round, with its transcripts, your earlier drafts and drawings, and what it measured. If you've agreed to automatic debriefs, it adds your two latest
    debriefs of that kind, and tells the coach about your next interview.
    It sends the coding and design questions that you paste. If you ask it to, it also sends your résumé, or your files in an assisted round.
    In a practice negotiation, it only sends what you type.
    It never sends audio, reference code, or a later stage. ${choice.destination()}
  </p>
  <details class="more" id="sample-request">
    <summary>A sample request</summary>
    <pre class="value" tabindex="0" role="group" aria-label="A sample request">${onsite.app.platform.modelclient.SampleTurn.text()}</pre>
  </details>
</div>
