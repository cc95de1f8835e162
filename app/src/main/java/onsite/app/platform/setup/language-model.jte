@param onsite.app.platform.setup.LanguageModelForm choice
<div class="inside stack">
  <p>With a language model of your own, the interviewer speaks freely: it agrees, doubts, nudges, and digs into your answers. Requirements still come from Onsite, word for word.
    The model never changes a verdict, but its help counts like hints. Once it has passed Onsite's exam, it can also read your answers, so that your words get a vote.</p>
  <p>It also takes notes, so that an estimate or a dry run counts whenever you say it. You confirm each note with a click, until it passes <b>Test its notes</b>, which takes five requests.</p>
  <p>Any server that speaks the OpenAI protocol works, such as Ollama, llama.cpp or LM Studio.
    Each message takes about 2,500 tokens, so a round of 20 messages takes about 50,000, plus the model's reasoning.</p>
  <p class="${choice.server().filter(it -> !it.isOnThisMachine()).isPresent() ? "notice warn" : null}"><strong>What Onsite sends:</strong> with each message in a mock round or design interview,
    the exercise with its hints and expected approach, the conversation, your code or drawing, and what the judge found in it.
    With a question to the tutor, the same, or the text of the page you're on.
    When it reads your answers, those answers, their transcripts, your code, and the notes that it judges them by. Never audio, reference code, or a later stage. ${choice.destination()}</p>
  <details class="more" id="sample-request">
    <summary>A sample request</summary>
    <pre class="value" tabindex="0" role="group" aria-label="A sample request">${onsite.app.platform.modelclient.ModelTurns.sample().text()}</pre>
  </details>
  <form method="post" action="/setup/language-model#language-model" class="stack">
    @template.platform.web.field(
        form = choice.form(),
        name = "address",
        label = "Address",
        example = onsite.app.platform.setup.LanguageModelForm.exampleAddress(),
        length = 500)
    @template.platform.web.field(
        form = choice.form(),
        name = "model",
        label = "Model",
        example = "llama3.2",
        hint = "To read your answers, it needs a context of 16,384 tokens.")
    @template.platform.web.field(form = choice.form(), name = "key", label = "Key, if the server needs one", type = "password", length = 2000, hint = choice.keyHint())
    <div class="row">
      <button>${choice.server().isPresent() ? "Save" : "Turn it on"}</button>
      @if(choice.server().isPresent())
      <button form="test-model">Test it</button>
      <button form="test-notes">Test its notes</button>
      <button form="model-off">Turn it off</button>
      @endif
    </div>
  </form>
  @if(choice.server().isPresent())
  <form method="post" action="/setup/language-model/off" id="model-off" hidden></form>
  <form method="post" action="/setup/language-model/notes" id="test-notes" data-parts="tested" data-say="#tested">
    <p class="hint-line while-busy">It's taking the test. This can take a few minutes.</p>
  </form>
  <form method="post" action="/setup/language-model/test" id="test-model" data-parts="tested" data-say="#tested">
    <p class="hint-line while-busy">Waiting for a reply. This can take a few minutes.</p>
    <p class="while-idle" id="tested">${choice.tested()}</p>
  </form>
  @endif
</div>
