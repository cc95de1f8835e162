<%-- Replaces itself with the offer of a language model, if there's one to make. --%>
@param boolean stays = false
<div id="language-model-offer">
  <form method="post" action="/language-model/offer" data-parts="language-model-offer" data-soon="0">
    @if(stays)<input type="hidden" name="stays" value="yes">@endif
  </form>
</div>
