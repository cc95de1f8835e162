<div class="notice row" id="restored" role="status" hidden><span>We restored your unsaved changes.</span><button type="button" class="small" id="discard">Discard</button></div>
