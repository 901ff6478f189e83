package rest

import (
	"context"
	"net/url"
	"regexp"
	"slices"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// likeParameter is a query parameter with a $like pattern for the ID or name. It extends the searches whose filters
// have neither $like nor $or.
const likeParameter = "like"

// searchesWithLikeParameter matches the IDs of the operations that call withLikeParameter.
var searchesWithLikeParameter = regexp.MustCompile(
	`^search(Tenants|DecisionDefinitions|(Users|Groups|GroupIds|Clients)For(Group|Role|Tenant))$`)

// narrowedSearch is a search request with one more condition.
type narrowedSearch struct {
	contract.SearchRequest
	condition contract.Condition
}

func (n narrowedSearch) Conditions() []contract.Condition {
	return append(slices.Clip(n.SearchRequest.Conditions()), n.condition)
}

// withLikeParameter narrows a search to the items in which one of the fields matches likeParameter, if that is set.
func withLikeParameter(ctx context.Context, r contract.SearchRequest, fields ...string) contract.SearchRequest {
	pattern := (&url.URL{RawQuery: requestInfoFrom(ctx).rawQuery}).Query().Get(likeParameter)
	if pattern == "" {
		return r
	}
	anyField := contract.Condition{Field: "$or", Op: contract.OpOr}
	for _, field := range fields {
		anyField.Any = append(anyField.Any, []contract.Condition{
			{Field: field, Op: contract.OpLike, Values: []contract.Value{{Kind: contract.Text, Text: pattern}}}})
	}
	return narrowedSearch{r, anyField}
}
