@import onsite.app.platform.modelclient.ModelOffer
@param ModelOffer offer
@param boolean stays
<div id="language-model-offer">
  @if(!(offer instanceof ModelOffer.None))
  <form method="post" action="/language-model/offer" data-parts="language-model-offer" class="model-offer stack">
    @if(stays)<input type="hidden" name="stays" value="yes">@endif
    @if(offer instanceof ModelOffer.Consent consent)
      <input type="hidden" name="server" value="${consent.server().serverDigest()}">
      <p>
        Your group has a language model that can interview, tutor and grade you.
        What you type or say, your code and your drawings then go to ${consent.server().recipient()}, as text.
        You get ${consent.dailyLimit()} requests a day. Administrators see how many you've used, but never your words.
      </p>
      <div class="row">
        @if(consent.agrees())
          <button name="answer" value="no">Stop using it</button>
        @else
          <button name="answer" value="yes">Use the model</button>
          @if(!stays)<button class="plain" name="answer" value="no">No, thanks</button>@endif
        @endif
      </div>
    @elseif(offer instanceof ModelOffer.Check check)
      <input type="hidden" name="server" value="${check.server().serverDigest()}">
      @if(check.failed())
        <p>${check.server().model()} failed the check, so you get a guided round.</p>
      @else
        <p>${check.server().model()} has to pass a short check before it can interview you. Until then, you get a guided round.</p>
      @endif
      <div class="row">
        <a class="button" href="/setup#language-model">See the check</a>
        <button class="plain" name="answer" value="no">Don't ask again</button>
      </div>
    @else
      <p>
        Without a language model, a round is guided: you get prepared questions, and nobody answers you. A model holds a real conversation, and can grade it.
        If you don't have an API key, you can run a model on this computer, <a href="/setup#assistant">let your AI assistant interview you</a>, or paste your answers into any chat afterward.
      </p>
      <div class="row">
        <a class="button" href="/setup#language-model">Connect a model</a>
        <button class="plain" name="answer" value="no">Don't ask again</button>
      </div>
    @endif
  </form>
  @endif
</div>
