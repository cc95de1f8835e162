@import onsite.app.platform.html.Icons
@param boolean ready
@param boolean offer
@param long now
@param String recipient
<label>
  <input type="checkbox" role="switch" id="voice-switch" data-ready="${ready ? "true" : null}" data-now="${now}" data-recipient="${recipient}">
  ${Icons.of("mic")}
  <span id="voice-name">Hands-free</span>
</label>
<meter id="voice-level" aria-label="Microphone level" hidden></meter>
<p class="hint-line" id="voice-state" role="status"></p>
<button type="button" class="small" id="voice-online" hidden>Read replies aloud with an online voice (sends them to your browser's maker)</button>
<p class="hint-line" id="voice-heard"></p>
<button type="button" class="small" id="voice-correct" hidden>Correct that</button>
<form id="voice-correction" hidden>
  <input type="text" name="text" maxlength="20000" required autocomplete="off" aria-label="What you said">
  <button class="small">Replace</button>
  <button type="reset" class="small">Cancel</button>
</form>
@if(offer)
<div id="model-offer" hidden></div>
@endif
