@import onsite.app.admin.setup.LanguageModelForm
@import onsite.app.admin.setup.Provider
@param LanguageModelForm choice
<div class="stack">
  <h3>On this computer</h3>
  <form method="post" action="/setup/language-model/local" data-parts="model-setup" data-say="#local-models" data-focus="local-models" class="row">
    <button>Look for local models</button>
    <span class="hint-line">Checks Ollama, LM Studio and llama.cpp. You don't need a key.</span>
  </form>
  @if(choice.step() instanceof LanguageModelForm.Step.Searched searched)
    <div id="local-models" class="stack" tabindex="-1">
      @if(searched.found().isEmpty())
        <p>Onsite found no models. Start Ollama, LM Studio's server or llama-server with a model, and look again. ${searched.advice()}</p>
      @endif
      @for(var server : searched.found())
        <form method="post" action="/setup/language-model" data-parts="model-setup language-model-note places-note"
          data-say="#tested" data-focus="test-model" class="stack">
          <input type="hidden" name="address" value="${server.address().toString()}">
          <div class="row">
            <b>${server.name()}</b>
            @for(String model : server.models())
              <button name="model" value="${model}">Use ${model.replaceFirst("^/.*/", "")}</button>
            @endfor
          </div>
          <p class="hint-line while-busy">Testing it. It may have to load first.</p>
        </form>
      @endfor
    </div>
  @endif

  <h3>From a provider</h3>
  <form method="post" action="/setup/language-model/list" data-parts="model-setup" data-say="#key-about" data-focus="model key" class="stack provider-form">
    <div class="field">
      <label for="provider">Provider</label>
      <select id="provider" name="provider">
        @for(Provider each : Provider.values())
          <option value="${each.id()}" selected="${each.id().equals(choice.form().value("provider"))}">${each.label()}</option>
        @endfor
      </select>
    </div>
    <div class="for-other-server">
      @template.platform.html.field(form = choice.form(), name = "address", label = "Address", example = LanguageModelForm.exampleAddress(), length = 500)
    </div>
    @template.platform.html.field(form = choice.form(), name = "key", label = "Key", type = "password", length = 2000, hint = choice.keyHint())
    @if(!choice.form().complaint("model").isEmpty())<p class="complaint">${choice.form().complaint("model")}</p>@endif
    <div class="row"><button>List its models</button></div>
  </form>
  @if(choice.step() instanceof LanguageModelForm.Step.Listed listed)
    <form method="post" action="/setup/language-model" data-parts="model-setup language-model-note places-note"
          data-say="#tested" data-focus="test-model" class="stack">
      <input type="hidden" name="address" value="${listed.address().toString()}">
      <div class="field">
        <label for="model">Model</label>
        @if(listed.models().isEmpty())
          <input id="model" name="model" required maxlength="200" autocomplete="off" aria-describedby="model-about">
          <p id="model-about" class="hint-line">This server lists no models, so enter the name that it uses.</p>
        @else
          <select id="model" name="model" required aria-describedby="model-about">
            <option value="">Choose one</option>
            @for(String model : listed.models())<option>${model}</option>@endfor
          </select>
          <p id="model-about" class="hint-line">Pick a recent, general one. A short check will tell you whether it's good enough.</p>
        @endif
      </div>
      <div class="row"><button>Use this model</button></div>
      <p class="hint-line while-busy">Testing it.</p>
    </form>
  @endif
</div>
