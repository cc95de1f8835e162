@param String name
@param String text
@param String hint
<div class="field">
  <label for="read-text">What Onsite read</label>
  <textarea id="read-text" name="${name}" rows="16" spellcheck="false" aria-describedby="read-text-about">
${text}</textarea>
  <p class="hint-line" id="read-text-about">${hint}</p>
</div>
