@param String forms
@param String pasted
<form method="post" action="${forms}/reply" class="stack" data-once>
  <label for="reply">Paste the chat's whole reply</label>
  <textarea id="reply" name="reply" rows="${pasted.isEmpty() ? 3 : 16}" required spellcheck="false">${pasted}</textarea>
  <div class="row"><button>Show the debrief</button></div>
</form>
