@param onsite.app.admin.setup.RecognizerPages.View view
<div class="inside stack">
  <p>
    The built-in speech model is small, and mishears some names and numbers. A server that takes OpenAI's transcription requests can do better,
    such as whisper.cpp with Whisper small. If it fails, the built-in model takes over, if you've installed that.
    The server gets your audio, and the names on your board and in your code.
  </p>
  <%-- Only the result is replaced, so that a typed key stays in its field. --%>
  <form method="post" action="/setup/recognizer#recognizer" class="stack" data-parts="recognizer-result recognizer-note places-note" data-say="#recognizer-result">
    @template.platform.html.field(form = view.form(), name = "speech-address", label = "Address", example = "http://localhost:8080/inference", length = 500)
    @template.platform.html.field(form = view.form(), name = "speech-model", label = "Model, if the server needs one", example = "whisper-1")
    @template.platform.html.field(
      form = view.form(),
      name = "speech-key",
      label = "Key, if the server needs one",
      type = "password",
      length = 2000,
      hint = view.server().filter(it -> !it.key().isEmpty()).isPresent() ? "Leave it empty to keep the saved key." : "")
    <div id="recognizer-result" class="stack">
      @if(view.asked().isPresent())
        !{var asked = view.asked().get();}
        <p class="notice warn">
          ${asked.host()} is another computer. Whenever you record or talk hands-free, Onsite would send it your audio, and the names on your board
          and in your code${asked.lacksEncryption() ? ", without encryption" : ""}.
        </p>
        <div class="row"><button name="allow" value="${asked.address().toString()}">Yes, send my audio to ${asked.host()}</button></div>
      @else
        <div class="row">
          <button id="test-recognizer">Test and use it</button>
          @if(view.server().isPresent())<button form="recognizer-off">Stop using it</button>@endif
        </div>
        @if(view.form().hasComplaints())
          <p class="complaint">${view.form().complaint("speech-address")} ${view.form().complaint("speech-key")}</p>
        @endif
        <p class="${view.test().passed() || view.test().sentence().isEmpty() ? null : "notice bad"}">${view.test().sentence()}</p>
      @endif
    </div>
    <p class="hint-line while-busy">Sending it a second of silence.</p>
  </form>
  <form method="post" action="/setup/recognizer/off" id="recognizer-off" hidden></form>
</div>
