package grpc

import (
	"context"
	"crypto/sha256"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/internal/fairshare"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

// Admission limits.
const (
	maxCalls             = 10_000 // concurrent calls on all connections
	maxAuxiliaryCalls    = 1000   // concurrent health and reflection calls, which need no credentials
	maxAuthenticating    = 1000   // calls whose credentials are being verified
	maxCachedCredentials = 10_000 // recently verified credentials
	credentialTTL        = time.Minute
)

// admission limits concurrent calls and rejects unauthenticated callers before their message is read. The REST handler
// still authenticates and authorizes every request.
type admission struct {
	gateway                   *Gateway
	proxies                   []netip.Prefix
	calls                     *fairshare.Slots[string]       // by caller
	auxiliary, authenticating *fairshare.Slots[netip.Prefix] // by client address

	mu       sync.Mutex
	verified map[[sha256.Size]byte]verification  // by credential digest
	pending  map[[sha256.Size]byte]chan struct{} // running verifications; closed when finished
}

// verification is the cached result of verifying credentials.
type verification struct {
	caller string // empty if authentication is off
	expiry time.Time
}

func newAdmission(g *Gateway, proxies []netip.Prefix) *admission {
	return &admission{
		gateway:        g,
		proxies:        proxies,
		calls:          fairshare.NewSlots[string](maxCalls),
		auxiliary:      fairshare.NewSlots[netip.Prefix](maxAuxiliaryCalls),
		authenticating: fairshare.NewSlots[netip.Prefix](maxAuthenticating),
		verified:       map[[sha256.Size]byte]verification{},
		pending:        map[[sha256.Size]byte]chan struct{}{},
	}
}

// admit authenticates the caller and acquires a call slot. The returned function frees the slot.
func (d *admission) admit(ctx context.Context) (release func(), err error) {
	for _, id := range metadata.ValueFromIncomingContext(ctx, "camunda-physical-tenant") {
		if err := local.CheckPhysicalTenant(id); err != nil {
			return nil, status.Error(codes.NotFound, err.Error())
		}
	}
	caller, err := d.authenticate(ctx)
	if err != nil {
		return nil, err
	}
	if !d.calls.Acquire(caller) {
		return nil, status.Errorf(codes.ResourceExhausted,
			"you have used up your share of %d concurrent calls; nothing was executed; retry shortly", maxCalls)
	}
	return func() { d.calls.Release(caller) }, nil
}

// addressKey returns the key of the call's client address.
func (d *admission) addressKey(ctx context.Context) (key netip.Prefix) {
	if from, ok := peer.FromContext(ctx); ok {
		key = fairshare.AddressKey(from.Addr.String(), d.proxies)
	}
	return key
}

// admitAuxiliary acquires a slot for a health or reflection call until ctx is done.
func (d *admission) admitAuxiliary(ctx context.Context) error {
	address := d.addressKey(ctx)
	if !d.auxiliary.Acquire(address) {
		return status.Errorf(codes.ResourceExhausted,
			"your address has used up its share of %d health and reflection calls; close unused calls or retry shortly",
			maxAuxiliaryCalls)
	}
	context.AfterFunc(ctx, func() { d.auxiliary.Release(address) })
	return nil
}

// authenticate verifies the call's credentials with the REST handler, caches a success and returns the caller.
func (d *admission) authenticate(ctx context.Context) (caller string, err error) {
	var sent string
	if given := metadata.ValueFromIncomingContext(ctx, "authorization"); len(given) > 0 {
		sent = given[0]
	}
	digest := sha256.Sum256([]byte(sent))
	if caller, ok := d.cachedCaller(digest); ok {
		return caller, nil
	}
	address := d.addressKey(ctx)
	if !d.authenticating.Acquire(address) {
		return "", status.Errorf(codes.ResourceExhausted,
			"your address has used up its share of %d calls that are being authenticated; retry shortly", maxAuthenticating)
	}
	defer d.authenticating.Release(address)
	caller, done, err := d.beginVerification(ctx, digest)
	if err != nil || done == nil {
		return caller, err
	}
	err = d.gateway.call(local.WithCallerResult(ctx, &caller), http.MethodGet, "/topology", nil, nil)
	if status.Code(err) == codes.PermissionDenied {
		err = nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.pending, digest)
	close(done)
	if err != nil {
		return "", err
	}
	if len(d.verified) >= maxCachedCredentials {
		clear(d.verified)
	}
	d.verified[digest] = verification{caller, time.Now().Add(credentialTTL)}
	return caller, nil
}

func (d *admission) cachedCaller(digest [sha256.Size]byte) (caller string, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	v := d.verified[digest]
	return v.caller, time.Now().Before(v.expiry)
}

// beginVerification waits while another call verifies the same credentials, so that a worker that opens many streams is
// verified once. It returns the caller if the credentials are then cached, and otherwise a channel that must be closed
// after verifying them.
func (d *admission) beginVerification(
	ctx context.Context, digest [sha256.Size]byte,
) (caller string, done chan struct{}, err error) {
	for {
		if caller, ok := d.cachedCaller(digest); ok {
			return caller, nil, nil
		}
		d.mu.Lock()
		other := d.pending[digest]
		if other == nil {
			done = make(chan struct{})
			d.pending[digest] = done
		}
		d.mu.Unlock()
		if other == nil {
			return "", done, nil
		}
		select {
		case <-other:
		case <-ctx.Done():
			return "", nil, status.FromContextError(ctx.Err()).Err()
		}
	}
}
