@param int percent
<div class="stack" data-waiting="true">
  <progress max="100" value="${percent}" aria-label="Transcribed so far"></progress>
  <p class="hint-line">Onsite is transcribing. You can leave this page, as long as Onsite keeps running.</p>
</div>
