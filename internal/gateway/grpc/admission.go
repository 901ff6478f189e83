package grpc

import (
	"context"
	"crypto/sha256"
	"net/http"
	"sync"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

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
	gateway                          *Gateway
	calls, auxiliary, authenticating chan struct{}

	mu       sync.Mutex
	verified map[[sha256.Size]byte]time.Time     // cache expiry by credential digest
	pending  map[[sha256.Size]byte]chan struct{} // running verifications; closed when finished
}

func newAdmission(g *Gateway) *admission {
	return &admission{
		gateway:        g,
		calls:          make(chan struct{}, maxCalls),
		auxiliary:      make(chan struct{}, maxAuxiliaryCalls),
		authenticating: make(chan struct{}, maxAuthenticating),
		verified:       map[[sha256.Size]byte]time.Time{},
		pending:        map[[sha256.Size]byte]chan struct{}{},
	}
}

// admit acquires a call slot and authenticates the caller. The returned function frees the slot.
func (d *admission) admit(ctx context.Context) (release func(), err error) {
	for _, id := range metadata.ValueFromIncomingContext(ctx, "camunda-physical-tenant") {
		if err := local.CheckPhysicalTenant(id); err != nil {
			return nil, status.Error(codes.NotFound, err.Error())
		}
	}
	select {
	case d.calls <- struct{}{}:
	default:
		return nil, status.Errorf(codes.ResourceExhausted,
			"%d calls are in progress, which is the limit; nothing was executed; retry shortly", maxCalls)
	}
	if err := d.authenticate(ctx); err != nil {
		<-d.calls
		return nil, err
	}
	return func() { <-d.calls }, nil
}

// admitAuxiliary acquires a slot for a health or reflection call until ctx is done.
func (d *admission) admitAuxiliary(ctx context.Context) error {
	select {
	case d.auxiliary <- struct{}{}:
		context.AfterFunc(ctx, func() { <-d.auxiliary })
		return nil
	default:
		return status.Errorf(codes.ResourceExhausted,
			"%d health and reflection calls are in progress, which is the limit; close unused calls or retry shortly",
			maxAuxiliaryCalls)
	}
}

// authenticate verifies the call's credentials with the REST handler and caches a success.
func (d *admission) authenticate(ctx context.Context) error {
	var sent string
	if given := metadata.ValueFromIncomingContext(ctx, "authorization"); len(given) > 0 {
		sent = given[0]
	}
	digest := sha256.Sum256([]byte(sent))
	if d.isVerified(digest) {
		return nil
	}
	select {
	case d.authenticating <- struct{}{}:
		defer func() { <-d.authenticating }()
	default:
		return status.Errorf(codes.ResourceExhausted, "%d calls are being authenticated, which is the limit; retry shortly",
			maxAuthenticating)
	}
	done, err := d.beginVerification(ctx, digest)
	if err != nil || done == nil {
		return err
	}
	err = d.gateway.call(ctx, http.MethodGet, "/topology", nil, nil)
	if status.Code(err) == codes.PermissionDenied {
		err = nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.pending, digest)
	close(done)
	if err != nil {
		return err
	}
	if len(d.verified) >= maxCachedCredentials {
		clear(d.verified)
	}
	d.verified[digest] = time.Now().Add(credentialTTL)
	return nil
}

func (d *admission) isVerified(digest [sha256.Size]byte) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return time.Now().Before(d.verified[digest])
}

// beginVerification waits while another call verifies the same credentials, so that a worker that opens many streams is
// verified once. It returns nil if the credentials are then cached, and otherwise a channel that the caller must close.
func (d *admission) beginVerification(ctx context.Context, digest [sha256.Size]byte) (done chan struct{}, err error) {
	for !d.isVerified(digest) {
		d.mu.Lock()
		other := d.pending[digest]
		if other == nil {
			done = make(chan struct{})
			d.pending[digest] = done
		}
		d.mu.Unlock()
		if other == nil {
			return done, nil
		}
		select {
		case <-other:
		case <-ctx.Done():
			return nil, status.FromContextError(ctx.Err()).Err()
		}
	}
	return nil, nil
}
