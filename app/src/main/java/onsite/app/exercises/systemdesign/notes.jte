@import onsite.systemdesign.DesignAnswers
@param onsite.systemdesign.DesignSession now
@param String address
<form method="post" action="${address}/note" data-parts="noted" data-live="true" class="stack">
  <div class="field"><label for="api">API</label><p class="hint-line" id="api-hint">${DesignAnswers.API_QUESTION}</p>
    <textarea id="api" name="api" class="code" rows="4" spellcheck="false" aria-describedby="api-hint" placeholder="GET /items?after=ID returns …">${now.written("api")}</textarea></div>
  <div class="field"><label for="data">Tables and keys</label><p class="hint-line" id="data-hint">${DesignAnswers.DATA_QUESTION}</p>
    <textarea id="data" name="data" class="code" rows="4" spellcheck="false" aria-describedby="data-hint" placeholder="items (id, owner, created), primary key …">${now.written("data")}</textarea></div>
  <div class="row"><button class="small">Save</button><span class="saved" id="noted">${now.written("api").isEmpty() && now.written("data").isEmpty() ? "" : "Saved"}</span></div>
</form>
