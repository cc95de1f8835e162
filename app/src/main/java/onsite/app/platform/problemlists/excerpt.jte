@import onsite.app.platform.problemlists.SearchExcerpt
@param SearchExcerpt excerpt
@for(var piece : excerpt.pieces())@if(piece.found())<mark>${piece.text()}</mark>@else${piece.text()}@endif@endfor
