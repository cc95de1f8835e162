@param onsite.app.setup.LanguageModelForm choice
<div class="inside stack">
  <p>With a language model of your own, the interviewer asks follow-up questions, probes your approach, and comments on your answers. Its words are marked, and they never change a verdict or a grade. Any server that speaks the OpenAI protocol works, such as Ollama, llama.cpp or LM Studio.</p>
  <p class="${choice.server().filter(it -> !it.isOnThisMachine()).isPresent() ? "notice warn" : null}"><strong>What Onsite sends:</strong> during a mock round or design interview, the problem, the conversation, and your code, drawing or notes. If you ask for comments, your story or transcript. Never audio. ${choice.destination()}</p>
  <form method="post" action="/setup/language-model#language-model" class="stack">
    @template.web.field(form = choice.form(), name = "address", label = "Address", example = "http://localhost:11434/v1", length = 500)
    @template.web.field(form = choice.form(), name = "model", label = "Model", example = "llama3.2")
    @template.web.field(form = choice.form(), name = "key", label = "Key, if the server needs one", type = "password", length = 2000, hint = choice.keyHint())
    <div class="row"><button>${choice.server().isPresent() ? "Save" : "Turn it on"}</button>@if(choice.server().isPresent())<button form="test-model">Test it</button><button form="model-off">Turn it off</button>@endif</div>
  </form>
  @if(choice.server().isPresent())
  <form method="post" action="/setup/language-model/off" id="model-off" hidden></form>
  <form method="post" action="/setup/language-model/test" id="test-model" data-parts="tested" data-say="#tested"><p class="hint-line while-busy">Waiting for a reply.</p><p class="while-idle" id="tested">${choice.tested()}</p></form>
  @endif
</div>
